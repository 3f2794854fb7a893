package dev.anvil.gateway.background.replication;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private static final class Queue implements ReplicationQueue {
        private final CountDownLatch paused = new CountDownLatch(1);
        private final List<String> requests = new ArrayList<>();
        private final UnreplicatedVersion version;

        Queue(UnreplicatedVersion version) {
            this.version = version;
        }

        @Override
        public List<UnreplicatedVersion> lease(int limit, Duration lease, Duration wait, Set<String> busyEndpoints) {
            requests.add(limit + " without " + busyEndpoints);
            return List.of(version);
        }

        @Override
        public void extend(Collection<UnreplicatedVersion> versions, Duration lease) {}

        @Override
        public Optional<UnreplicatedVersion> complete(UnreplicatedVersion done, Duration lease) {
            return Optional.empty();
        }

        @Override
        public void fail(UnreplicatedVersion failed, String error) {}

        @Override
        public void pause(UnreplicatedVersion failed, String error) {
            paused.countDown();
        }

        @Override
        public NamedReplicationTarget bucket(BucketId id, long replication) {
            return new NamedReplicationTarget(
                    "photos",
                    new ReplicationTarget(URI.create("http://127.0.0.1:1"), "copies", "eu", "key", "secret", true));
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
            Queue queue = new Queue(new UnreplicatedVersion(
                    bucket.id(),
                    key,
                    1,
                    version,
                    false,
                    false,
                    false,
                    1,
                    gateway.clock.instant(),
                    0,
                    "http://127.0.0.1:1"));
            Replicator replicator = new Replicator(
                    queue,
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
    void storeThatDoesNotAnswerOccupiesOnlyItsOwnPlaces() {
        UnreplicatedVersion version = new UnreplicatedVersion(
                BucketId.create(),
                new ObjectKey("a"),
                1,
                new VersionId("null"),
                false,
                false,
                false,
                1,
                Instant.EPOCH,
                1,
                "silent");
        Queue queue = new Queue(version);
        ReplicationPlaces places = new ReplicationPlaces(queue, 2);
        places.lease(16, Duration.ZERO, true);
        places.lease(16, Duration.ZERO, true);
        places.release(version);
        places.lease(16, Duration.ZERO, true);
        places.lease(16, Duration.ZERO, true);
        assertThat(queue.requests)
                .containsExactly("2 without []", "1 without []", "1 without []", "2 without [silent]");
    }
}
