package dev.anvil.gateway.background.replication;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.metadata.v1.LeaseVersionsResponse;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationOutcome;
import dev.anvil.metadata.v1.ReportReplicationResponse;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.tls.TrustedAuthorities;
import dev.anvil.testkit.FakeChannel;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ReplicatorTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(Replicator.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(log);
    }

    /** Contains one version of a bucket whose other store does not answer. */
    private static final class Queue {
        private final CountDownLatch paused = new CountDownLatch(1);
        private final List<String> requests = new ArrayList<>();
        private final FakeChannel channel = new FakeChannel();

        Queue(UnreplicatedVersion version) {
            ReplicationTarget target = ReplicationTarget.newBuilder()
                    .setSourceBucket("photos")
                    .setEndpoint("http://127.0.0.1:1")
                    .setBucket("copies")
                    .setRegion("eu")
                    .setAccessKey("key")
                    .setSecretKey("secret")
                    .setSameVersionIds(true)
                    .build();
            channel.on(ReplicationCatalogueGrpc.getGetReplicationTargetMethod(), _ -> target);
            channel.on(ReplicationCatalogueGrpc.getLeaseVersionsMethod(), request -> {
                requests.add(request.getLimit() + " without " + request.getBusyEndpointsList());
                return LeaseVersionsResponse.newBuilder().addVersions(version).build();
            });
            channel.on(ReplicationCatalogueGrpc.getReportReplicationMethod(), report -> {
                if (report.getOutcome() == ReplicationOutcome.REPLICATION_OUTCOME_TARGET_UNAVAILABLE) {
                    paused.countDown();
                }
                return ReportReplicationResponse.getDefaultInstance();
            });
        }
    }

    @Test
    void warningNamesTheBucketWhoseOtherStoreCannotBeUsed() throws Exception {
        try (MemoryGateway gateway = new MemoryGateway();
                TargetClients clients = new TargetClients(
                        new TrustedAuthorities("ANVIL_REPLICATION_CA", ""), SystemDefaultDnsResolver.INSTANCE)) {
            gateway.send("PUT", "/photos");
            gateway.send("PUT", "/photos/cat.jpg", "content");
            Bucket bucket = gateway.buckets.find(new BucketName("photos")).orElseThrow();
            ObjectKey key = new ObjectKey("cat.jpg");
            VersionId version =
                    gateway.objects.lookUp(bucket.id(), key, null, null).version();
            Queue queue = new Queue(UnreplicatedVersion.newBuilder()
                    .setBucketId(IdBytesConverter.of(bucket.id()))
                    .setKey(key.value())
                    .setVersionId(version.value())
                    .build());
            Replicator replicator = new Replicator(
                    queue.channel,
                    clients,
                    new VersionCopier(
                            gateway.objects, (found, range) -> gateway.reader.open(found, null, range), gateway.clock),
                    1,
                    new SimpleMeterRegistry());

            replicator.work().run();

            assertThat(queue.paused.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(log.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .singleElement()
                    .asString()
                    .startsWith("The replication of bucket photos pauses");
        }
    }

    @Test
    void storeThatDoesNotAnswerOccupiesOnlyItsOwnPermits() {
        UnreplicatedVersion version =
                UnreplicatedVersion.newBuilder().setEndpoint("silent").build();
        Queue queue = new Queue(version);
        ReplicationPermits permits = new ReplicationPermits(ReplicationCatalogueGrpc.newBlockingStub(queue.channel), 2);
        permits.lease(16, Duration.ZERO, true);
        permits.lease(16, Duration.ZERO, true);
        permits.release(version);
        permits.lease(16, Duration.ZERO, true);
        permits.lease(16, Duration.ZERO, true);
        assertThat(queue.requests)
                .containsExactly("2 without []", "1 without []", "1 without []", "2 without [silent]");
    }
}
