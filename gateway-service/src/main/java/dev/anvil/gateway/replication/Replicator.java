package dev.anvil.gateway.replication;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.copier.NamedReplicationTarget;
import dev.anvil.copier.VersionCopier;
import dev.anvil.model.BucketId;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import dev.anvil.runtime.failure.ServiceFailure;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Leases versions, copies each in a virtual thread, and reports the results. If the gateway stops, the leases end, and
 * another one copies the versions.
 */
final class Replicator {
    static final Duration EXTENSION_PAUSE = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);
    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration BUCKET_LIFETIME = Duration.ofSeconds(30);
    private static final int MAX_BUCKETS = 1_000;

    private final ReplicationQueue queue;
    private final ReplicationTargetS3Clients clients;
    private final VersionCopier copier;
    private final int concurrency;
    private final MeterRegistry meters;
    private final Set<UnreplicatedVersion> running = ConcurrentHashMap.newKeySet();
    /** The buckets whose other store could not be used at the last attempt. */
    private final Set<BucketId> paused = ConcurrentHashMap.newKeySet();

    /** A replication to another target has another start, so a cached target is never outdated. */
    private record ReplicationId(BucketId bucket, Instant started) {
        static ReplicationId of(UnreplicatedVersion version) {
            return new ReplicationId(version.bucket(), version.replicationStarted());
        }
    }

    private final LoadingCache<ReplicationId, NamedReplicationTarget> buckets;

    Replicator(
            ReplicationQueue queue,
            ReplicationTargetS3Clients clients,
            VersionCopier copier,
            int concurrency,
            MeterRegistry meters) {
        this.queue = queue;
        this.clients = clients;
        this.copier = copier;
        this.concurrency = concurrency;
        this.meters = meters;
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MAX_BUCKETS)
                .expireAfterWrite(BUCKET_LIFETIME)
                .build(replication -> queue.bucket(replication.bucket()));
    }

    /** The work of the background task. */
    LeasedQueueConsumer<UnreplicatedVersion> work() {
        return new LeasedQueueConsumer<>(
                "replication", concurrency, limit -> queue.lease(limit, LEASE, WAIT), this::copyKey);
    }

    /** Copies the version, and then further ones of the same key. */
    private void copyKey(UnreplicatedVersion first) {
        for (Optional<UnreplicatedVersion> next = Optional.of(first); next.isPresent(); ) {
            UnreplicatedVersion version = next.get();
            running.add(version);
            try {
                next = copy(version);
            } finally {
                running.remove(version);
            }
        }
    }

    void extendLeases() {
        List<UnreplicatedVersion> current = List.copyOf(running);
        if (!current.isEmpty()) {
            queue.extend(current, LEASE);
        }
    }

    private Optional<UnreplicatedVersion> copy(UnreplicatedVersion version) {
        try {
            NamedReplicationTarget bucket = buckets.get(ReplicationId.of(version));
            copier.copy(version, bucket, clients.clientOf(bucket.target()));
        } catch (SdkException e) {
            if (ReplicationErrorClassifier.isTargetUnavailable(e)) {
                pause(version, ReplicationErrorClassifier.describe(e));
            } else {
                fail(version, ReplicationErrorClassifier.describe(e));
            }
            return Optional.empty();
        } catch (ServiceFailure | IOException e) {
            fail(version, String.valueOf(e.getMessage()));
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.warn("Unexpected failure of the replication of {}", describe(version), e);
            fail(version, FailureMessage.of(e));
            return Optional.empty();
        }
        count("done");
        if (paused.remove(version.bucket())) {
            LOG.info("The replication of bucket {} continues", bucketOf(version));
        }
        return queue.complete(version, LEASE);
    }

    private void pause(UnreplicatedVersion version, String error) {
        count("target_unavailable");
        if (paused.add(version.bucket())) {
            LOG.warn(
                    "The replication of bucket {} pauses, because the other store cannot be used: {}",
                    bucketOf(version),
                    error);
        }
        queue.pause(version, error);
    }

    private void fail(UnreplicatedVersion version, String error) {
        count("failed");
        LOG.info("Cannot replicate {}; it will be tried again: {}", describe(version), error);
        queue.fail(version, error);
    }

    private String describe(UnreplicatedVersion version) {
        return NamedReplicationTarget.describe(bucketOf(version), version);
    }

    /** Returns the name of the bucket, or its id if the metadata service has not answered. */
    private String bucketOf(UnreplicatedVersion version) {
        NamedReplicationTarget bucket = buckets.getIfPresent(ReplicationId.of(version));
        return bucket == null ? version.bucket().toString() : bucket.name();
    }

    private void count(String outcome) {
        meters.counter("anvil.replication.versions", "outcome", outcome).increment();
    }
}
