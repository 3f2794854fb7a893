package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Follows docs/operations/backup.md with backups of the catalogue alone. */
@RunsIn(Level.DATABASES)
class BackupCommandsIT {
    private static final String BUCKET = "photos";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Map<String, String> QUICK_DELETION =
            Map.of("ANVIL_HISTORY_RETENTION", "0s", "ANVIL_RECLAIM_DELAY", "1s", "ANVIL_BACKUP_CATALOGUE_ONLY", "true");

    @TempDir
    private Path folder;

    @TempDir
    private Path backups;

    @Test
    void deletedObjectsReturnOnANewMachineAfterAKilledRestore() throws Exception {
        Path data = folder.resolve("old");
        String name;
        Map<String, String> before;
        try (Instance up = Instance.up(data, QUICK_DELETION, "--buckets", BUCKET, "--backup-to", backups.toString());
                S3Client s3 = up.client()) {
            before = up.env();
            await().atMost(LIMIT).until(() -> up.log().contains("A backup was created"));
            put(s3, "kept");
            CompletableFuture<Tool.Outcome> creation = CompletableFuture.supplyAsync(
                    () -> up.anvil("backup", "create", "--catalogue-only", "--keep", "1"), Thread::startVirtualThread);
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(200)).until(() -> {
                put(s3, "overwritten");
                return creation.isDone();
            });
            assertThat(creation.join().succeeded().output()).contains("It was tested by a restore");
            name = onlyBackup();

            put(s3, "later");
            for (String key : List.of("kept", "overwritten", "later")) {
                s3.deleteObject(request -> request.bucket(BUCKET).key(key));
            }
            await("all blobs are reclaimed or kept").atMost(LIMIT).until(() -> hasNoRows(up, """
                    select blob_id from blob where state <> 3 except select blob_id from kept_blob"""));
            assertThat(up.anvil("backup", "list").succeeded().output()).containsPattern(name + ".* complete");
            assertThat(up.anvil("backup", "restore", name, "--yes").output()).contains("anvil is running");
            Map<String, String> ownKeys = Map.of(
                    "ANVIL_BACKUP_ACCESS_KEY",
                    up.keys().id(),
                    "ANVIL_BACKUP_SECRET_KEY",
                    up.keys().secret());
            assertThat(up.anvil(ownKeys, "backup", "create", "--to", up.s3Endpoint() + "/" + BUCKET)
                            .output())
                    .contains("is a bucket of this installation");
        }

        Path fresh = Files.createDirectory(folder.resolve("new"));
        Files.move(data.resolve("drives"), fresh.resolve("drives"));
        Tool afterRotation = new Tool(
                folder, Map.of(KEY, "cd".repeat(32), "ANVIL_SECRET_DECRYPTION_KEYS", before.getOrDefault(KEY, "")));
        try (ChildProcess killed = afterRotation.start(restore(name, fresh))) {
            killed.await("its server runs", () -> Files.exists(fresh.resolve("postgres/restoring/port")));
            killed.kill();
        }
        assertThat(afterRotation
                        .run(restore(name + ".anvil-backup", fresh))
                        .succeeded()
                        .output())
                .contains(" up --data " + fresh);

        try (Instance up = Instance.up(fresh, Map.of("ANVIL_BACKUP_CATALOGUE_ONLY", "true"));
                S3Client s3 = up.client()) {
            for (String secret : List.of("AWS_SECRET_ACCESS_KEY", "JWT_SECRET", "ANVIL_CLUSTER_SECRET")) {
                assertThat(up.value(secret)).isEqualTo(before.get(secret));
            }
            assertReadable(s3, "kept");
            assertThat(up.anvil("admin", "sweep", "status").output()).contains("halted since");
            assertThat(up.anvil("status").output()).contains("Deletion of shards is halted");
            up.anvil("admin", "verify").succeeded();
        }
        Tool stopped = new Tool(folder, Map.of());
        stopped.run(anvil(fresh, "backup", "create", "--catalogue-only")).succeeded();
        assertThat(stopped.run(anvil(fresh, "backup", "delete", name)).output())
                .contains("This gives up the backup", "--yes");
        stopped.run(anvil(fresh, "backup", "delete", name, "--yes")).succeeded();
        assertThat(onlyBackup()).isNotEqualTo(name);
    }

    /** The PostgreSQL of this machine stands for the one that an earlier release has included. */
    @Test
    void catalogueOfAnotherMajorVersionIsUpgraded() throws Exception {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed");
        Path data = folder.resolve("data");
        Path postgres = Files.createDirectories(data.resolve("postgres"));
        try (PostgresServer earlier =
                PostgresServer.create(folder.resolve("earlier")).start()) {
            earlier.execute("postgres", "create database anvil_global");
            earlier.execute("postgres", "create database anvil_regional");
            Map<String, String> urls = Map.of(
                    "GLOBAL_DATABASE_URL", earlier.url("anvil_global"),
                    "REGIONAL_DATABASE_URL", earlier.url("anvil_regional"));
            try (Instance up = Instance.up(data, urls, "--buckets", BUCKET);
                    S3Client s3 = up.client()) {
                put(s3, "before");
            }
            new Tool(folder, urls)
                    .run(anvil(data, "backup", "create", "--catalogue-only", "--to", backups.toString()))
                    .succeeded();

            earlier.execute("anvil_global", "create schema anvil_restore");
            assertThatThrownBy(() -> Instance.up(data, urls).close()).hasMessageContaining("restore has not finished");
        }
        Files.move(folder.resolve("earlier"), postgres.resolve("data"));
        String earlierVersion = Files.readString(postgres.resolve("data/PG_VERSION"));

        assertThatThrownBy(() -> Instance.up(data, Map.of()).close()).hasMessageContaining("anvil backup create");
        new Tool(folder, Map.of()).run(restore(onlyBackup(), data)).succeeded();

        assertThat(postgres.resolve("data/PG_VERSION")).content().isNotEqualTo(earlierVersion);
        assertThat(postgres).isDirectoryContaining("glob:**/before-restore-*");
        try (Instance up = Instance.up(data, Map.of());
                S3Client s3 = up.client()) {
            assertReadable(s3, "before");
            up.anvil("admin", "verify").succeeded();
            assertThat(up.anvil("admin", "sweep", "resume").output()).contains("The sweep will delete", "--yes");
            up.anvil("admin", "sweep", "resume", "--yes").succeeded();
            put(s3, "after");
            assertReadable(s3, "after");
        }
    }

    private String onlyBackup() {
        String[] files = Objects.requireNonNull(backups.toFile().list());
        assertThat(files).hasSize(1);
        return files[0].replace(".anvil-backup", "");
    }

    private List<String> restore(String name, Path data) {
        return anvil(data, "backup", "restore", name, "--from", backups.toString(), "--yes");
    }

    private static List<String> anvil(Path data, String... arguments) {
        return Stream.of(List.of(Checkout.anvil()), List.of(arguments), List.of("--data", data.toString()))
                .flatMap(List::stream)
                .toList();
    }

    private static void put(S3Client s3, String key) {
        s3.putObject(
                request -> request.bucket(BUCKET).key(key).serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromString(key.repeat(20_000)));
    }

    private static void assertReadable(S3Client s3, String key) {
        assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                        .asUtf8String())
                .isEqualTo(key.repeat(20_000));
    }

    private static boolean hasNoRows(Instance up, String query) throws SQLException {
        URI url = URI.create(up.value("REGIONAL_DATABASE_URL"));
        String[] user = url.getUserInfo().split(":", 2);
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + url.getPort() + url.getPath(), user[0], user[1]);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return !rows.next();
        }
    }
}
