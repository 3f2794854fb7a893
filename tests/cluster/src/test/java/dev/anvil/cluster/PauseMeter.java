package dev.anvil.cluster;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * One AWS SDK with its default retries for each node, which writes an object and reads it. A pause is the time from the
 * first attempt until both have succeeded, so it includes a request that hangs while later ones would be served.
 */
final class PauseMeter implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final List<Client> clients;
    private final ClientLoad load;
    private final AtomicLong longestNanos = new AtomicLong();

    PauseMeter(List<Machine> machines) {
        clients = machines.stream().map(Client::new).toList();
        load = ClientLoad.start(clients.size(), (client, _) -> {
            LockSupport.parkNanos(INTERVAL.toNanos());
            clients.get(client).writeAndRead();
        });
    }

    /** Waits until each node has served this many further rounds, and returns the longest pause since the last call. */
    Duration awaitRounds(int rounds) {
        clients.forEach(client -> client.remaining.set(rounds));
        Waiting.until(
                "the nodes serve reads and writes",
                JoinedCluster.LIMIT,
                () -> clients.stream().allMatch(client -> client.remaining.get() <= 0));
        return Duration.ofNanos(longestNanos.getAndSet(0));
    }

    /** Returns the errors that the retries have not hidden. */
    List<String> errors() {
        return load.failures();
    }

    @Override
    public void close() {
        load.close();
        clients.forEach(client -> client.s3.close());
        errors().stream().limit(5).forEach(System.out::println);
    }

    private final class Client {
        private final S3Client s3;
        private final String key;
        private final AtomicInteger remaining = new AtomicInteger();
        private OptionalLong firstAttempt = OptionalLong.empty();
        private int served;

        Client(Machine machine) {
            ClusterNode node = machine.node();
            // The JDK's client shares one pool in the JVM, whose connections to a restarted node use up the retries.
            this.s3 = S3Client.builder()
                    .endpointOverride(node.s3Endpoint())
                    .region(Region.of(node.region()))
                    .credentialsProvider(node.keys().provider())
                    .httpClientBuilder(Apache5HttpClient.builder().socketTimeout(JoinedCluster.LIMIT))
                    .forcePathStyle(true)
                    .build();
            this.key = machine.name();
        }

        void writeAndRead() {
            long began = firstAttempt.orElseGet(System::nanoTime);
            firstAttempt = OptionalLong.of(began);
            byte[] content = RandomBytes.of(served, served % 4 == 0 ? 70_000 : 100);
            s3.putObject(b -> b.bucket(HotKeys.BUCKET).key(key), RequestBody.fromBytes(content));
            s3.getObjectAsBytes(b -> b.bucket(HotKeys.BUCKET).key(key));
            longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
            firstAttempt = OptionalLong.empty();
            served++;
            remaining.decrementAndGet();
        }
    }
}
