package dev.anvil.catalogue.queue;

import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * The next events of a bucket for a target, which no other gateway sends during the lease.
 *
 * @param notifications the notification configuration of the bucket
 * @param sequencerBase is added to the position of an event
 * @param failures the failed attempts to send the first event
 */
public record EventDelivery(
        Lease lease, String bucket, String notifications, long sequencerBase, int failures, List<FeedEvent> events) {
    public static final Duration LEASE = Duration.ofMinutes(1);

    /** The target is the name of its setting, such as {@code kafka/orders}. */
    public record Lease(BucketId bucket, String target, UUID token) {}

    /** An event that needs no further attempt. The refusal is empty if it was accepted, or if no rule matches it. */
    public record Settled(long position, String refusal) {}

    /**
     * The result of a delivery.
     *
     * @param settled its first events, without a gap
     * @param problem why the next event could not be sent; empty if nothing has failed
     */
    public record Report(Lease lease, List<Settled> settled, String problem) {}

    /** For log messages: the configuration and the events may be long. */
    @Override
    public String toString() {
        return "the events of " + bucket + " for " + lease.target();
    }
}
