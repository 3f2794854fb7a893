package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.standalone.peer.DriveBytes;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

@RunsIn(Level.CI)
class UpIT {
    private static final String BUCKET = "kept-things";
    private static final int WRITERS = 50;
    private static final int LARGE = 3 << 20;

    /** The exit code of a process that was ended by SIGTERM. */
    private static final int TERMINATED = 143;

    private static final Duration RECLAIMED_WITHIN = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    private static byte[] bytes(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static byte[] get(S3Client s3, String key) {
        return s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asByteArrayUnsafe();
    }

    private static void put(S3Client s3, String key, byte[] body) {
        var _ = s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(body));
    }

    private static List<String> keys(S3Client s3) {
        return s3.listObjectsV2Paginator(list -> list.bucket(BUCKET)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    @Test
    void objectsSurviveARestart() throws Exception {
        Path data = folder.resolve("data");
        Map<String, String> before;
        try (Instance up = Instance.up(data, Map.of());
                S3Client s3 = up.client()) {
            before = up.env();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(new DataFolder(up.data()).env())))
                    .isEqualTo("rw-------");
            assertThat(Files.readString(new DataFolder(up.data()).pid())).isEqualTo(up.pid() + "\n");
            var _ = s3.createBucket(create -> create.bucket(BUCKET));
            put(s3, "small", bytes(1, 100));
            put(s3, "a/large", bytes(2, LARGE));
            put(s3, "a/empty", new byte[0]);
            assertThat(get(s3, "small")).isEqualTo(bytes(1, 100));
            assertThat(get(s3, "a/large")).isEqualTo(bytes(2, LARGE));
            assertThat(keys(s3)).containsExactly("a/empty", "a/large", "small");
            assertThat(health(up)).contains("\"status\":\"UP\"");
            assertThat(up.log())
                    .as("use of the generated contexts, for a fast start")
                    .contains("Starting AOT-processed GatewayApplication");
            secondStartIsRefused(up);
            runningPutCompletesDuringTheStop(up, s3);
        }
        DataFolder stopped = new DataFolder(data);
        assertThat(stopped.pid()).doesNotExist();
        assertThat(stopped.env()).doesNotExist();
        assertThat(stopped.postgres().resolve("data/postmaster.pid")).doesNotExist();
        startWithoutTheCatalogueIsRefused(stopped);

        try (Instance up = Instance.up(data, Map.of("ANVIL_HISTORY_RETENTION", "0s", "ANVIL_RECLAIM_DELAY", "1s"));
                S3Client s3 = up.client()) {
            for (String name :
                    List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "JWT_SECRET", "GLOBAL_DATABASE_URL")) {
                assertThat(up.env().get(name)).as(name).isEqualTo(before.get(name));
            }
            assertThat(get(s3, "a/large")).isEqualTo(bytes(2, LARGE));
            assertThat(get(s3, "slow")).isEqualTo(bytes(3, LARGE));
            for (String key : keys(s3)) {
                var _ = s3.deleteObject(delete -> delete.bucket(BUCKET).key(key));
            }
            assertThatThrownBy(() -> get(s3, "small")).isInstanceOf(NoSuchKeyException.class);
            awaitEmptyDrives(up);
        }
    }

    /** The stop begins after half of the body was sent. The other half follows during the stop. */
    private static void runningPutCompletesDuringTheStop(Instance up, S3Client s3) throws Exception {
        HeldBody body = new HeldBody(bytes(3, LARGE));
        FutureTask<Boolean> put = new FutureTask<>(() -> s3.putObject(
                        request -> request.bucket(BUCKET).key("slow"), RequestBody.fromInputStream(body, LARGE))
                .eTag()
                .isEmpty());
        Thread.ofVirtual().start(put);
        assertThat(body.awaitHalf()).as("the first half of the body was read").isTrue();
        up.signal("TERM");
        up.process().await("the stop begins", () -> Files.notExists(new DataFolder(up.data()).env()));
        body.release();
        assertThat(put.get()).isFalse();
        assertThat(up.process().exitCode()).isEqualTo(TERMINATED);
        assertThat(up.output()).contains("anvil stopped");
    }

    /** The disk of the data folder is lost, and the drives are mounted in a new one. */
    private void startWithoutTheCatalogueIsRefused(DataFolder stopped) throws IOException {
        DataFolder replacement = new DataFolder(Files.createDirectory(folder.resolve("replacement")));
        Files.createSymbolicLink(replacement.drives(), stopped.drives());

        Tool.Outcome up =
                new Tool(folder, Map.of()).run(List.of(Checkout.anvil(), "up", "--data", replacement.toString()));

        assertThat(up.status()).isEqualTo(1);
        assertThat(up.output())
                .contains(
                        replacement.postgres() + " is missing, but 6 of the drives",
                        "recover --data " + replacement,
                        "Keep the drives");
        assertThat(replacement.postgres()).doesNotExist();
        assertThat(replacement.secrets()).doesNotExist();
    }

    private static void secondStartIsRefused(Instance running) throws Exception {
        Tool.Outcome second = running.anvil("up");
        assertThat(second.status()).isEqualTo(1);
        assertThat(second.output()).contains("already running", String.valueOf(running.pid()), "anvil down --data");
        assertThat(new DataFolder(running.data()).env()).exists();
    }

    private static String health(Instance up) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(up.value("ANVIL_MANAGEMENT") + "/actuator/health"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    /** A deletion first changes the catalogue. The shards are deleted when no reader can need them any more. */
    private static void awaitEmptyDrives(Instance up) throws IOException {
        long end = System.nanoTime() + RECLAIMED_WITHIN.toNanos();
        long left = liveBytes(up);
        while (left > 0 && System.nanoTime() < end) {
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            left = liveBytes(up);
        }
        assertThat(left).as("bytes of objects on the drives").isZero();
    }

    private static long liveBytes(Instance up) throws IOException {
        return DriveBytes.of(EnvFile.read(new DataFolder(up.data()).services()), up.value("ANVIL_CLUSTER_SECRET"));
    }

    @Test
    void acknowledgedObjectsSurviveAKill() throws Exception {
        long seed = Seed.value();
        Path data = folder.resolve("data");
        Map<String, Long> acknowledged = new ConcurrentHashMap<>();
        Map<String, Long> tried = new ConcurrentHashMap<>();
        Instance up = Instance.up(data, Map.of());
        try (S3Client s3 = up.client()) {
            var _ = s3.createBucket(create -> create.bucket(BUCKET));
            CountDownLatch enough = new CountDownLatch(WRITERS);
            List<Thread> writers = new ArrayList<>();
            for (int writer = 0; writer < WRITERS; writer++) {
                int number = writer;
                writers.add(Thread.ofVirtual().start(() -> write(s3, number, seed, tried, acknowledged, enough)));
            }
            assertThat(enough.await(5, TimeUnit.MINUTES))
                    .as("writers have stored some objects")
                    .isTrue();
            up.kill();
            for (Thread writer : writers) {
                writer.join();
            }
        }
        assertThat(acknowledged).isNotEmpty();
        try (Instance again = Instance.up(data, Map.of());
                S3Client s3 = again.client()) {
            List<String> listed = keys(s3);
            assertThat(listed).containsAll(acknowledged.keySet());
            assertThat(tried.keySet()).containsAll(listed);
            for (String key : tried.keySet()) {
                if (listed.contains(key)) {
                    assertThat(get(s3, key)).as(key).isEqualTo(body(tried, key));
                } else {
                    assertThatThrownBy(() -> get(s3, key)).as(key).isInstanceOf(NoSuchKeyException.class);
                }
            }
        }
    }

    private static byte[] body(Map<String, Long> tried, String key) {
        long seed = tried.getOrDefault(key, 0L);
        return bytes(seed, 1 + new Random(seed).nextInt(LARGE));
    }

    /** Writes objects one by one until the server has stopped. */
    private static void write(
            S3Client s3,
            int writer,
            long seed,
            Map<String, Long> tried,
            Map<String, Long> acknowledged,
            CountDownLatch enough) {
        for (int round = 0; ; round++) {
            String key = "writer-" + writer + "/" + round;
            tried.put(key, seed + writer * 1_000_003L + round);
            try {
                put(s3, key, body(tried, key));
            } catch (SdkException _) {
                enough.countDown();
                return;
            }
            acknowledged.put(key, 1L);
            enough.countDown();
        }
    }
}
