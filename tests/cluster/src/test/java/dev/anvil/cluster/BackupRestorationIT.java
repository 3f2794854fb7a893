package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Follows docs/operations/backup.md: backs up both databases, and restores them on a new machine that has only the
 * drives and the secrets.
 */
@RunsIn(Level.DATABASES)
class BackupRestorationIT {
    private static final List<String> DATABASES = List.of("anvil_global", "anvil_regional");
    private static final String BUCKET = "kept";
    private static final Duration NOTICED = Duration.ofSeconds(30);

    /** One object that is stored as copies, one in a single stripe, and one in several stripes. */
    private static final List<Integer> SIZES = List.of(1_000, 300_000, 3_000_000);

    @TempDir
    static Path folder;

    @BeforeAll
    static void postgresIsHere() {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed (Debian: apt install postgresql)");
    }

    @Test
    void restoresFromDumps() {
        Path old = folder.resolve("dumped");
        Path dumps = folder.resolve("dumps");
        try (PostgresServer server =
                PostgresServer.create(folder.resolve("dumped-postgres")).start()) {
            createDatabases(server);
            // Objects that were deleted after the backup are lost, because their shards are deleted.
            try (Instance suite = suite(old, server, "1s");
                    S3Client s3 = suite.client()) {
                s3.createBucket(b -> b.bucket(BUCKET));
                put(s3, "in-snapshot");
                assertThat(suite.anvil("snapshot", "create", BUCKET, "first").output())
                        .contains("first");
                SIZES.forEach(size -> s3.deleteObject(b -> b.bucket(BUCKET).key("in-snapshot-" + size)));
                put(s3, "before");
                put(s3, "deleted-later");
                dump(server, dumps);
                // Simulates several months. The drives learn the new epoch when the deleted blobs are reclaimed.
                server.execute("anvil_regional", "update catalogue set epoch = epoch + 1000000");
                put(s3, "after");
                SIZES.forEach(size -> s3.deleteObject(b -> b.bucket(BUCKET).key("deleted-later-" + size)));
                // A deleted blob is no longer counted, but keeps its shards until the reclaim delay has passed.
                Waiting.until(
                        "the deleted blobs are reclaimed",
                        Duration.ofSeconds(40),
                        () -> sum(verify(suite), "shards") == 3 * shardsOf(SIZES));
                assertThat(counts(suite)).isEqualTo(new Counts(3L * SIZES.size(), 0, 0, 0));
                assertThat(verify(suite)).contains("\"fine\": true");
            }
        }
        Path fresh = moveTo(folder.resolve("restored"), old);
        try (PostgresServer server =
                PostgresServer.create(folder.resolve("restored-postgres")).start()) {
            createDatabases(server);
            DATABASES.forEach(name -> server.run(
                    "pg_restore",
                    "--exit-on-error",
                    "-d",
                    server.connection(name),
                    dumps.resolve(name + ".dump").toString()));
            try (Instance suite = suite(fresh, server, "1s");
                    S3Client s3 = suite.client()) {
                requireAll(s3, "before");
                for (int size : SIZES) {
                    assertThatThrownBy(() -> s3.headObject(b -> b.bucket(BUCKET).key("after-" + size)))
                            .isInstanceOf(NoSuchKeyException.class);
                }
                Waiting.until(
                        "the sweep is halted",
                        NOTICED,
                        () -> suite.anvil("admin", "sweep", "status", "--json")
                                .output()
                                .contains("\"halted\": true"));
                // The restored catalogue contains objects that were deleted since, and lacks those that were written
                // since.
                Counts counts = counts(suite);
                assertThat(counts.blobs()).isEqualTo(3L * SIZES.size());
                assertThat(counts.lost()).isEqualTo(SIZES.size());
                assertThat(counts.orphaned()).isEqualTo(shardsOf(SIZES));
                Tool.Outcome verification = suite.anvil("admin", "verify", "--json");
                assertThat(verification.status()).isEqualTo(3);
                String findings = verification.output();
                assertThat(findings).contains("\"catalogueWentBack\": true", "\"bucket\": \"" + BUCKET + "\"");
                for (int size : SIZES) {
                    String lost = "deleted-later-" + size;
                    assertThat(findings).contains("\"key\": \"" + lost + "\"");
                    assertThatThrownBy(() ->
                                    s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(lost)))
                            .isInstanceOfSatisfying(S3Exception.class, failure -> {
                                assertThat(failure.statusCode()).isEqualTo(410);
                                assertThat(failure.awsErrorDetails().errorCode())
                                        .isEqualTo("ObjectLost");
                            });
                }
                assertThat(findings).doesNotContain("(history)");
                // Afterwards only this snapshot has the lost content.
                suite.anvil("snapshot", "create", BUCKET, "second");
                put(s3, "deleted-later");
                assertThat(verify(suite))
                        .contains("\"versionId\": \"null (history)\"")
                        .doesNotContain("\"versionId\": \"null\"");
                suite.anvil("restore", BUCKET + "/in-snapshot", "--to", "first", "--yes");
                requireAll(s3, "in-snapshot");
                put(s3, "new");
                requireAll(s3, "new");
                requireAll(s3, "before");
            }
        }
    }

    @Test
    void restoresFromArchivedLogs() {
        Path old = folder.resolve("archived");
        Path archive = folder.resolve("archive");
        Path base = folder.resolve("base");
        try (PostgresServer server = PostgresServer.create(folder.resolve("archived-postgres"))) {
            createFolder(archive);
            server.configure(
                    "archive_mode = on",
                    "archive_command = 'test ! -f " + archive + "/%f && cp %p " + archive + "/%f'");
            server.start();
            createDatabases(server);
            try (Instance suite = suite(old, server, "1s");
                    S3Client s3 = suite.client()) {
                s3.createBucket(b -> b.bucket(BUCKET));
                put(s3, "before");
                PostgresServer.copyOf(server, base);
                put(s3, "after");
            }
            server.execute("postgres", "select pg_switch_wal()");
            Waiting.until(
                    "the last log is archived",
                    Duration.ofSeconds(30),
                    () -> server.ask("select count(*) from pg_ls_archive_statusdir() where name like '%.ready'")
                            .equals("0"));
            server.kill();
        }
        Path fresh = moveTo(folder.resolve("recovered"), old);
        try (PostgresServer server = PostgresServer.restored(base)) {
            server.configure("archive_mode = off", "restore_command = 'cp " + archive + "/%f %p'");
            createFile(server.data().resolve("recovery.signal"));
            server.start();
            Waiting.until(
                    "recovery has ended",
                    Duration.ofSeconds(30),
                    () -> server.ask("select pg_is_in_recovery()").equals("f"));
            try (Instance suite = suite(fresh, server, "1s");
                    S3Client s3 = suite.client()) {
                requireAll(s3, "before");
                requireAll(s3, "after");
                assertThat(counts(suite)).isEqualTo(new Counts(2L * SIZES.size(), 0, 0, 0));
            }
        }
    }

    private static Instance suite(Path data, PostgresServer server, String reclaimDelay) {
        return Instance.up(
                data,
                Map.of(
                        "GLOBAL_DATABASE_URL",
                        server.url("anvil_global"),
                        "REGIONAL_DATABASE_URL",
                        server.url("anvil_regional"),
                        "ANVIL_AUDIT_ASK_EVERY",
                        "1s",
                        "ANVIL_HISTORY_RETENTION",
                        "0s",
                        "ANVIL_RECLAIM_DELAY",
                        reclaimDelay));
    }

    private static void createDatabases(PostgresServer server) {
        DATABASES.forEach(name -> server.execute("postgres", "create database " + name));
    }

    private static void dump(PostgresServer server, Path dumps) {
        createFolder(dumps);
        DATABASES.forEach(name -> server.run(
                "pg_dump", "-Fc", "-f", dumps.resolve(name + ".dump").toString(), "-d", server.connection(name)));
    }

    /** Moves the drives and the secrets to the new machine, and nothing else. */
    private static Path moveTo(Path fresh, Path old) {
        try {
            Files.createDirectories(fresh);
            Files.move(old.resolve("drives"), fresh.resolve("drives"));
            Files.copy(old.resolve("secrets.env"), fresh.resolve("secrets.env"));
            try (Stream<Path> rest = Files.list(fresh)) {
                assertThat(rest).hasSize(2);
            }
            return fresh;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void put(S3Client s3, String name) {
        for (int size : SIZES) {
            s3.putObject(b -> b.bucket(BUCKET).key(name + "-" + size), RequestBody.fromBytes(content(name, size)));
        }
    }

    private static void requireAll(S3Client s3, String name) {
        for (int size : SIZES) {
            assertThat(s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(name + "-" + size))
                            .asByteArray())
                    .as("%s-%s", name, size)
                    .isEqualTo(content(name, size));
        }
    }

    private static byte[] content(String name, int size) {
        return RandomBytes.of((name + size).hashCode(), size);
    }

    /** Small objects are stored as three copies, others as 4+2 shards on six drives. */
    private static long shardsOf(List<Integer> sizes) {
        return sizes.stream().mapToLong(size -> size <= 64 * 1024 ? 3 : 6).sum();
    }

    /** The results of the verification. */
    private record Counts(long blobs, long reduced, long lost, long orphaned) {}

    private static String verify(Instance suite) {
        return suite.anvil("admin", "verify", "--json").output();
    }

    private static Counts counts(Instance suite) {
        String found = verify(suite);
        return new Counts(sum(found, "total"), sum(found, "reduced"), sum(found, "lost"), sum(found, "orphaned"));
    }

    private static long sum(String json, String name) {
        Matcher matcher = Pattern.compile("\"" + name + "\": (\\d+)").matcher(json);
        assertThat(matcher.find()).as(json).isTrue();
        long sum = 0;
        do {
            sum += Long.parseLong(matcher.group(1));
        } while (matcher.find());
        return sum;
    }

    private static void createFolder(Path path) {
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void createFile(Path path) {
        try {
            Files.createFile(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
