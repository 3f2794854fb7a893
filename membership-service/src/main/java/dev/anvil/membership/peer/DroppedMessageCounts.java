package dev.anvil.membership.peer;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.MessageDropReason;
import dev.anvil.runtime.log.LogRateLimiter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts dropped messages, and logs each combination of sender and reason at most once a minute. */
final class DroppedMessageCounts {
    private static final Logger LOG = LoggerFactory.getLogger(DroppedMessageCounts.class);

    private final Map<MessageDropReason, Counter> counters = new EnumMap<>(MessageDropReason.class);
    private final LogRateLimiter logLimiter;

    DroppedMessageCounts(InstantSource clock, MeterRegistry meters) {
        this.logLimiter = new LogRateLimiter(clock);
        for (MessageDropReason reason : MessageDropReason.values()) {
            counters.put(
                    reason,
                    Counter.builder("anvil.cluster.messages.dropped")
                            .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                            .register(meters));
        }
    }

    void count(MessageDropReason reason, PeerId author) {
        Counter counter = counters.get(reason);
        if (counter != null) {
            counter.increment();
        }
        switch (reason) {
            // Messages take paths of different lengths through the mesh, so a heartbeat may regularly arrive after a
            // newer one.
            case REPLAYED -> LOG.trace("Heartbeat received again: {}", author);
            case CLAIMED_TWICE ->
                logWarning(
                        author,
                        reason,
                        "Two running peers use the key of " + author
                                + ": one of them runs on a copy of the other's data folder. Stop the copy. Messages of the peer that joined"
                                + " later are ignored");
            case STALE, FUTURE ->
                logWarning(
                        author,
                        reason,
                        "The clock of peer " + author
                                + " differs too much from the clock of this peer: synchronize both");
            case MALFORMED, SIGNATURE, AUTHOR, REGION, ROLLED_BACK, FULL ->
                logWarning(author, reason, "Messages of peer " + author + " are dropped: " + reason);
        }
    }

    private void logWarning(PeerId author, MessageDropReason reason, String message) {
        if (logLimiter.tryAcquire(author + reason.name())) {
            LOG.warn("{}", message);
        }
    }
}
