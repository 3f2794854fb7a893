package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.metadata.database.Migrator;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Measures a backup, its restore, the move to another server and a migration, while clients write and read. The sizes
 * of the generated catalogues are in {@code -Danvil.backup.objects}. The commands have the same heap for every size.
 */
@RunsIn(Level.BY_HAND)
class BackupSpeedIT {
    private static final String BUCKET = "load";
    private static final int CLIENTS = 4;
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final String GENERATED = "select count(*) from object_version where key not like 'client-%'";
    private static final String OLDEST_SNAPSHOT = """
            select coalesce(extract(epoch from max(clock_timestamp() - xact_start)) * 1000, 0)::bigint
            from pg_stat_activity where backend_xmin is not null and application_name = 'anvil-command'""";

    @TempDir
    private Path folder;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final LongAdder requests = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAccumulator slowestNanos = new LongAccumulator(Math::max, 0);
    private volatile boolean stopped;
    private long stepBegan;

    static Stream<String> sizes() {
        return Stream.of(
                System.getProperty("anvil.backup.objects", "100000,400000").split(","));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void backupRestoreMoveAndMigration(String objects) throws Exception {
        try (EmbeddedPostgres other =
                        EmbeddedPostgres.start(folder.resolve("other"), "password", System.getenv(), _ -> {});
                Instance up = Instance.up(
                        folder.resolve("data"),
                        Map.of("ANVIL_REBALANCE_EVERY", "0", "ANVIL_AUDIT_EVERY", "0"),
                        "--buckets",
                        BUCKET);
                S3Client s3 = up.client();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            awaitSuccess(new Tool(folder, Map.of())
                    .start(List.of(
                            Checkout.anvil(),
                            "bench",
                            "size",
                            "--objects",
                            objects,
                            "--fill",
                            up.data().toString())));
            String source = up.value("REGIONAL_DATABASE_URL");
            long versions = number(source, GENERATED);
            System.out.printf(
                    Locale.ROOT,
                    "%,d versions in %,d MB%n",
                    versions,
                    number(source, "select pg_database_size(current_database())") / 1_000_000);
            System.out.printf(
                    Locale.ROOT, "| step | seconds | requests per second | slowest request, seconds | failed |%n");
            stepBegan = System.nanoTime();
            List<CompletableFuture<Void>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> CompletableFuture.runAsync(() -> load(s3, client), threads))
                    .toList();
            try {
                for (String step : List.of("warm-up", "only the clients")) {
                    await().atMost(Duration.ofMinutes(5)).until(() -> requests.sum() > 300);
                    endStep(step);
                }
                assertThat(restore(up, backUp(up))).isEqualTo(versions);
                move(up, other.urls().global());
                migrate(other.urls().regional());
            } finally {
                stopped = true;
            }
            clients.forEach(CompletableFuture::join);
            assertThat(number(other.urls().regional(), GENERATED)).isEqualTo(versions);
            s3.listObjectsV2Paginator(b -> b.bucket(BUCKET))
                    .contents()
                    .forEach(object -> acknowledged.remove(object.key()));
            assertThat(acknowledged).as("lost objects").isEmpty();
        }
    }

    private Path backUp(Instance up) throws Exception {
        Path place = Files.createDirectory(folder.resolve("backups"));
        LongAccumulator oldest = new LongAccumulator(Math::max, 0);
        try (PostgresSession primary = PostgresSession.open(up.value("REGIONAL_DATABASE_URL"));
                ChildProcess command =
                        start(up, up.data(), "backup", "create", "--catalogue-only", "--to", place.toString())) {
            awaitOutput(command, "writing ");
            endStep("backup: copy");
            await().forever().until(() -> {
                oldest.accumulate(primary.number(OLDEST_SNAPSHOT + " and pid <> pg_backend_pid()"));
                return hasReached(command, "testing it");
            });
            endStep("backup: file");
            awaitSuccess(command);
            endStep("backup: test");
            assertThat(command.output())
                    .contains("copying the files", "It was tested")
                    .doesNotContain("delays vacuum");
        }
        File file = Objects.requireNonNull(place.toFile().listFiles())[0];
        System.out.printf(
                Locale.ROOT,
                "a file of %,d MB; oldest snapshot on the primary: %d ms%n",
                file.length() / 1_000_000,
                oldest.get());
        return file.toPath();
    }

    /** Restores into another data folder, and returns the number of generated versions there. */
    private long restore(Instance up, Path file) throws Exception {
        Path data = Files.createDirectory(folder.resolve("restored"));
        awaitSuccess(start(
                up, data, "backup", "restore", file.getFileName().toString(), "--from=" + file.getParent(), "--yes"));
        endStep("restore");
        String password = Objects.requireNonNull(
                EnvFile.valuesIn(data.resolve("secrets.env")).get(DatabaseSecrets.PASSWORD));
        try (EmbeddedPostgres restored =
                EmbeddedPostgres.start(data.resolve("postgres"), password, System.getenv(), _ -> {})) {
            return number(restored.urls().regional(), GENERATED);
        } finally {
            endStep("count of the restored rows");
        }
    }

    private void move(Instance up, String server) {
        try (ChildProcess command = start(up, up.data(), "admin", "database", "move", server)) {
            awaitOutput(command, "comparing ");
            endStep("move: copy");
            awaitOutput(command, "copying the latest");
            endStep("move: comparison");
            awaitSuccess(command);
            int before = acknowledged.size();
            await().atMost(Duration.ofMinutes(5)).until(() -> acknowledged.size() > before + 10 * CLIENTS);
            endStep("move: switch");
            System.out.printf(Locale.ROOT, "%s%n", command.output());
        }
    }

    /** Adds a column and an index to the versions, as the first upgraded node of a cluster would. */
    private void migrate(String url) throws Exception {
        Path scripts = Files.createDirectory(folder.resolve("migrations"));
        try (PostgresSession database = PostgresSession.open(url)) {
            Files.writeString(scripts.resolve("V9001__column.sql"), "alter table object_version add synthetic text");
            Files.write(scripts.resolve("V9002__partitions.sql"), database.column("""
                    select format('create index concurrently if not exists %1$s_by_time on %1$s (modified);', relid)
                    from pg_partition_tree('object_version') where isleaf"""));
            Files.writeString(scripts.resolve("V9003__index.sql"), "create index by_time on object_version (modified)");
            new Migrator("classpath:db/regional", "filesystem:" + scripts).upgrade(PostgresSession.dataSource(url));
            endStep("migration");
            assertThat(database.isTrue("indisvalid from pg_index where indexrelid = 'by_time'::regclass"))
                    .isTrue();
        }
    }

    private void load(S3Client s3, int client) {
        for (int i = 0; !stopped; i++) {
            // Every second put overwrites.
            String key = "client-" + client + "/" + i / 2;
            if (request(() -> s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromString(key)))) {
                acknowledged.add(key);
                request(() -> assertThat(
                                s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key))
                                        .asUtf8String())
                        .isEqualTo(key));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private boolean request(Runnable request) {
        long began = System.nanoTime();
        try {
            request.run();
            requests.increment();
            return true;
        } catch (S3Exception e) {
            assertThat(e.statusCode()).as(e.toString()).isEqualTo(503);
            failures.increment();
            return false;
        } finally {
            slowestNanos.accumulate(System.nanoTime() - began);
        }
    }

    private void endStep(String name) {
        double seconds = (System.nanoTime() - stepBegan) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.0f | %.2f | %d |%n",
                name,
                seconds,
                requests.sumThenReset() / seconds,
                slowestNanos.getThenReset() / 1e9,
                failures.sumThenReset());
        stepBegan = System.nanoTime();
    }

    private ChildProcess start(Instance up, Path data, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Checkout.anvil());
        command.add("--data=" + data);
        return new Tool(folder, Map.of(KEY, up.value(KEY), "ANVIL_JAVA_OPTS", "-Xmx96m")).start(command);
    }

    /** A large catalogue takes longer than {@link ChildProcess} waits. */
    private static void awaitOutput(ChildProcess command, String text) {
        await().forever().until(() -> hasReached(command, text));
    }

    private static boolean hasReached(ChildProcess command, String text) {
        return !command.process().isAlive() || command.output().contains(text);
    }

    private static void awaitSuccess(ChildProcess command) {
        assertThat(command.process().onExit().join().exitValue())
                .as(command.output())
                .isZero();
    }

    private static long number(String url, String query) throws SQLException {
        try (PostgresSession session = PostgresSession.open(url)) {
            return session.number(query);
        }
    }
}
