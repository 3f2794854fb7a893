package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.FileSystemUtils;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Times a first backup and a start from it, and restic with the same content as files. {@code -Danvil.backup.contents}
 * has the number and the size of the objects for each run. The command has the same heap for all.
 */
@RunsIn(Level.BY_HAND)
class BackupContentsSpeedIT {
    private static final String BUCKET = "load";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final int FILES_PER_FOLDER = 1_000;

    @TempDir
    private Path folder;

    static Stream<String> contents() {
        return Stream.of(System.getProperty("anvil.backup.contents", "64x67108864,100000x4096")
                .split(","));
    }

    @ParameterizedTest
    @MethodSource("contents")
    void backUpAndRestore(String contents) throws Exception {
        int count = Integer.parseInt(contents.substring(0, contents.indexOf('x')));
        int size = Integer.parseInt(contents.substring(contents.indexOf('x') + 1));
        Path place = Files.createDirectory(folder.resolve("place"));
        String key;
        try (Instance up = Instance.up(folder.resolve("original"), Map.of(), "--buckets", BUCKET)) {
            key = up.value(KEY);
            load(up, count, size);
            time(
                    contents + ", Anvil's backup",
                    Checkout.anvil(),
                    "backup",
                    "create",
                    "--to=" + place,
                    "--data=" + up.data());
        }
        FileSystemUtils.deleteRecursively(folder.resolve("original"));
        time(contents + ", restic's repository", "restic", "init");
        time(contents + ", restic's backup", "restic", "backup", "--compression=off", "files");
        time(contents + ", restic's restore", "sh", "-c", "restic restore latest --target restored && sync");
        sync();

        long began = System.nanoTime();
        try (Instance drill = Instance.up(folder.resolve("drill"), Map.of(KEY, key), "--from-backup=" + place);
                S3Client s3 = drill.client();
                PostgresSession catalogue = PostgresSession.open(drill.value("REGIONAL_DATABASE_URL"))) {
            assertThat(s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(name(count - 1)))
                            .asByteArray())
                    .isEqualTo(RandomBytes.of(count - 1, size));
            report(contents + ", Anvil serves", began, "");
            await().forever()
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> catalogue.isTrue("not exists (select from blob where placement_version = 0)"));
            report(contents + ", Anvil has filled its drives", began, "");
        }
    }

    private void load(Instance up, int count, int size) throws Exception {
        AtomicInteger next = new AtomicInteger();
        try (S3Client s3 = up.client();
                ExecutorService threads = Executors.newCachedThreadPool()) {
            Callable<Boolean> writer = () -> {
                for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                    String name = name(number);
                    byte[] content = RandomBytes.of(number, size);
                    Files.createDirectories(folder.resolve("files/" + number / FILES_PER_FOLDER));
                    Files.write(folder.resolve("files/" + name), content);
                    s3.putObject(put -> put.bucket(BUCKET).key(name), RequestBody.fromBytes(content));
                }
                return true;
            };
            for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(size < 1 << 20 ? 32 : 1, writer))) {
                assertThat(done.get()).isTrue();
            }
        }
    }

    private static String name(int number) {
        return number / FILES_PER_FOLDER + "/" + number;
    }

    private void time(String step, String... command) throws IOException {
        sync();
        Tool tool = new Tool(
                folder,
                Map.of(
                        "ANVIL_JAVA_OPTS",
                        "-Xmx128m",
                        "RESTIC_REPOSITORY",
                        "repository",
                        "RESTIC_PASSWORD",
                        "password",
                        "RESTIC_CACHE_DIR",
                        "cache"));
        Path memory = folder.resolve("memory");
        long began = System.nanoTime();
        try (ChildProcess process =
                tool.start(Stream.concat(Stream.of("time", "-f", "%M", "-o", memory.toString()), Stream.of(command))
                        .toList())) {
            assertThat(process.process().onExit().join().exitValue())
                    .as(process.output())
                    .isZero();
        }
        report(
                step,
                began,
                ", at most " + Long.parseLong(Files.readString(memory).strip()) / 1024 + " MiB");
    }

    /** No step pays for the writes of the one before it. */
    private void sync() {
        new Tool(folder, Map.of()).run("sync").succeeded();
    }

    private static void report(String step, long began, String remark) {
        System.out.printf(Locale.ROOT, "%s: %.0f s%s%n", step, (System.nanoTime() - began) / 1e9, remark);
    }
}
