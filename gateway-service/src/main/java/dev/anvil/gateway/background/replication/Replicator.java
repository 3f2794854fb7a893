package dev.anvil.gateway.background.replication;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.google.protobuf.ByteString;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.metadata.v1.ExtendVersionLeasesRequest;
import dev.anvil.metadata.v1.GetReplicationTargetRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReplicationOutcome;
import dev.anvil.metadata.v1.ReportReplicationRequest;
import dev.anvil.metadata.v1.ReportReplicationResponse;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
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
    private static final int LEASES_PER_REQUEST = 100;
    private static final Duration BUCKET_LIFETIME = Duration.ofSeconds(30);
    private static final int MAX_BUCKETS = 1_000;

    private final ReplicationCatalogueBlockingStub queue;
    private final TargetClients clients;
    private final VersionCopier copier;
    private final int concurrency;
    private final MeterRegistry meters;
    private final Set<UnreplicatedVersion> running = ConcurrentHashMap.newKeySet();
    /** The replications whose other store could not be used at the last attempt. */
    private final Set<ReplicationId> paused = Collections.newSetFromMap(Caffeine.newBuilder()
            .maximumSize(MAX_BUCKETS)
            .<ReplicationId, Boolean>build()
            .asMap());

    /** The address of a replication never changes. After a new start, its key is read again at once. */
    private record ReplicationId(ByteString bucket, long id, long startedMillis) {
        static ReplicationId of(UnreplicatedVersion version) {
            return new ReplicationId(
                    version.getBucketId(), version.getReplicationId(), version.getReplicationStartedMillis());
        }
    }

    private final LoadingCache<ReplicationId, NamedReplicationTarget> buckets;

    Replicator(Channel metadata, TargetClients clients, VersionCopier copier, int concurrency, MeterRegistry meters) {
        this.queue = ReplicationCatalogueGrpc.newBlockingStub(metadata);
        this.clients = clients;
        this.copier = copier;
        this.concurrency = concurrency;
        this.meters = meters;
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MAX_BUCKETS)
                .expireAfterWrite(BUCKET_LIFETIME)
                .build(this::lookUpTarget);
    }

    private NamedReplicationTarget lookUpTarget(ReplicationId replication) {
        GetReplicationTargetRequest request = GetReplicationTargetRequest.newBuilder()
                .setBucketId(replication.bucket())
                .setReplicationId(replication.id())
                .build();
        var target = callWithRetries(() -> queue.getReplicationTarget(request));
        return new NamedReplicationTarget(target.getSourceBucket(), ReplicationProtoConverter.target(target));
    }

    /** The work of the background task. */
    LeasedQueueConsumer<UnreplicatedVersion> work() {
        ReplicationPermits permits = new ReplicationPermits(queue, concurrency);
        return new LeasedQueueConsumer<>(
                "replication",
                concurrency * ReplicationPermits.MAX_BUSY_STORES,
                (limit, mayWait) -> permits.lease(limit, LEASE, mayWait),
                version -> {
                    try {
                        copyKey(version);
                    } finally {
                        permits.release(version);
                    }
                },
                this::describe);
    }

    /** Copies the version, and then further ones of the same key. */
    private void copyKey(UnreplicatedVersion first) {
        for (Optional<UnreplicatedVersion> next = Optional.of(first); next.isPresent(); ) {
            UnreplicatedVersion version = next.get();
            BackgroundTask.noteProgress();
            running.add(version);
            try {
                next = copy(version);
            } finally {
                running.remove(version);
            }
        }
    }

    void extendLeases() {
        List.copyOf(running).stream()
                .gather(Gatherers.windowFixed(LEASES_PER_REQUEST))
                .map(versions -> ExtendVersionLeasesRequest.newBuilder()
                        .addAllVersions(versions)
                        .setLeaseSeconds((int) LEASE.toSeconds())
                        .build())
                .forEach(request -> callWithRetries(() -> queue.extendVersionLeases(request)));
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
        if (paused.remove(ReplicationId.of(version))) {
            LOG.info("The replication of bucket {} continues to {}", bucketOf(version), version.getEndpoint());
        }
        ReportReplicationResponse response = report(version, ReplicationOutcome.REPLICATION_OUTCOME_DONE, "");
        return response.hasNext() ? Optional.of(response.getNext()) : Optional.empty();
    }

    private void pause(UnreplicatedVersion version, String error) {
        count("target_unavailable");
        if (paused.add(ReplicationId.of(version))) {
            LOG.warn(
                    "The replication of bucket {} pauses, because the store at {} cannot be used: {}",
                    bucketOf(version),
                    version.getEndpoint(),
                    error);
        }
        var _ = report(version, ReplicationOutcome.REPLICATION_OUTCOME_TARGET_UNAVAILABLE, error);
    }

    private void fail(UnreplicatedVersion version, String error) {
        count("failed");
        LOG.info("Cannot replicate {}; it will be tried again: {}", describe(version), error);
        var _ = report(version, ReplicationOutcome.REPLICATION_OUTCOME_FAILED, error);
    }

    private ReportReplicationResponse report(UnreplicatedVersion version, ReplicationOutcome outcome, String error) {
        ReportReplicationRequest request = ReportReplicationRequest.newBuilder()
                .setVersion(version)
                .setOutcome(outcome)
                .setError(error)
                .setLeaseSeconds((int) LEASE.toSeconds())
                .build();
        return callWithRetries(() -> queue.reportReplication(request));
    }

    private String describe(UnreplicatedVersion version) {
        return NamedReplicationTarget.describe(bucketOf(version), version);
    }

    /** Returns the name of the bucket, or its id if the metadata service has not answered. */
    private String bucketOf(UnreplicatedVersion version) {
        NamedReplicationTarget bucket = buckets.getIfPresent(ReplicationId.of(version));
        return bucket == null ? IdBytesConverter.bucket(version.getBucketId()).toString() : bucket.name();
    }

    private void count(String outcome) {
        meters.counter("anvil.replication.versions", "outcome", outcome).increment();
    }
}
