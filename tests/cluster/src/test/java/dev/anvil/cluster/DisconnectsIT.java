package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.GatewayConnection;
import dev.anvil.cluster.peer.DriveStates;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * The clients of a thousand uploads disconnect in the middle: objects and parts by S3, and streams by gRPC. Afterwards
 * no writer, stream, thread, memory or shard may remain. {@code -Danvil.disconnects=10000} sets the number.
 */
@Timeout(600)
@RunsIn(Level.TRANSFERS)
class DisconnectsIT {
    private static final int UPLOADS = Integer.getInteger("anvil.disconnects", 1_000);
    private static final int WARM_UP = 100;
    private static final int CLIENTS = 8;
    private static final int SIZE = (2 << 20) + 77;
    private static final long SEGMENT = 1 << 20;
    private static final int DRIVES = 6;
    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(20);

    /** The server keeps the buffers of connections for reuse, up to three tenths of the heap of 512 MB. */
    private static final long KEPT_FOR_CONNECTIONS = (512L << 20) * 3 / 10;

    /** Every running upload has one instance of each of these classes. */
    private static final List<String> OF_UPLOADS = List.of(
            "dev.anvil.blob.BlobWrite",
            "dev.anvil.blob.SlotWrite",
            "dev.anvil.blob.peer.GrpcShardWriter",
            "dev.anvil.gateway.protocol.grpc.GrpcUploadStreamObserver",
            "dev.anvil.gateway.protocol.grpc.GrpcUploadInputStream",
            "dev.anvil.storage.engine.OpenShard");

    @TempDir
    static Path folder;

    @Test
    void interruptedUploadsLeaveNothingBehind() throws Exception {
        long seed = Seed.value();
        Path data = folder.resolve("data");
        try (Instance suite = Instance.up(
                        data,
                        Map.of(
                                "ANVIL_JAVA_OPTS",
                                "-Xmx512m",
                                "ANVIL_STORAGE_SEGMENT_SIZE",
                                "1MB",
                                "ANVIL_STORAGE_OPEN_SHARD_LIMIT",
                                "10s"));
                S3Client s3 = suite.client();
                S3Presigner presigner = suite.presigner();
                BrokenUploads uploads = new BrokenUploads(s3, presigner, () -> server(suite), "broken", SIZE);
                DriveStates states = new DriveStates(
                        suite.variablesIn("services.env").getOrDefault("STORAGE_NODE", ""),
                        suite.value("ANVIL_CLUSTER_SECRET"))) {
            StoredObjects kept = new StoredObjects("broken");
            kept.put(s3, "kept", 3 << 20);
            runInterruptedUploads(uploads, WARM_UP, seed);
            awaitGone(suite.pid(), states, kept, data);
            LiveObjects before = LiveObjects.of(suite.pid());

            runInterruptedUploads(uploads, UPLOADS, seed + WARM_UP);
            LiveObjects after = awaitGone(suite.pid(), states, kept, data);

            System.out.println("before: " + before.bytes() + " bytes, " + before.threads() + " threads; after "
                    + UPLOADS + ": " + after.bytes() + ", " + after.threads());
            assertThat(after.bytes())
                    .as("bytes of heap: %s", after.largest())
                    .isLessThan(before.bytes() + KEPT_FOR_CONNECTIONS + (16 << 20));
            assertThat(after.threads()).as("threads").isLessThan(before.threads() + 2L * CLIENTS);
            assertThat(s3.listObjectsV2(b -> b.bucket("broken")).keyCount()).isEqualTo(1);
            assertThat(s3.listParts(b -> b.bucket("broken").key("in-parts").uploadId(uploads.uploadId()))
                            .parts())
                    .isEmpty();
            kept.allReadBack(s3, "after all failures");
        }
    }

    private static GatewayConnection server(Instance suite) {
        URI api = suite.apiEndpoint();
        return new GatewayConnection(
                api.getHost(),
                api.getPort(),
                false,
                suite.value("AWS_ACCESS_KEY_ID"),
                suite.value("AWS_SECRET_ACCESS_KEY"));
    }

    private static void runInterruptedUploads(BrokenUploads uploads, int count, long seed) throws Exception {
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<?>> all = new java.util.ArrayList<>();
            for (int i = 0; i < count; i++) {
                int number = i;
                all.add(clients.submit(() -> uploads.one(number, new SplittableRandom(seed + number))));
            }
            for (Future<?> one : all) {
                one.get();
            }
        }
    }

    private static LiveObjects awaitGone(long pid, DriveStates states, StoredObjects kept, Path data) {
        // The shards of the one acknowledged object, with 4+2.
        long live = (3L << 20) / 4 * DRIVES;
        assertThat(kept.keys()).hasSize(1);
        Waiting.until(
                "the drives contain the acknowledged objects only", RELEASED_WITHIN, () -> states.liveBytes() == live);
        DriveFolders drives = new DriveFolders(data.resolve("drives"));
        Waiting.until(
                "the space of the interrupted uploads is free",
                RELEASED_WITHIN,
                () -> drives.bytes() <= 2 * live + 3 * DRIVES * SEGMENT);
        LiveObjects[] last = new LiveObjects[1];
        Waiting.until("memory and connections of the uploads are released", RELEASED_WITHIN, () -> {
            last[0] = LiveObjects.of(pid);
            return OF_UPLOADS.stream().allMatch(type -> last[0].count(type) == 0);
        });
        return last[0];
    }
}
