package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cluster.peer.DriveStates;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The databases are restored to an earlier state. No shard may be deleted until an operator resumes the sweep.
 */
@Timeout(600)
@RunsIn(Level.DATABASES)
class RestoredCatalogueIT {
    private static final Duration NOTICED = Duration.ofSeconds(10);
    private static final Duration RECLAIMED = Duration.ofSeconds(30);
    private static final Map<String, String> SETTINGS =
            Map.of("ANVIL_AUDIT_ASK_EVERY", "1s", "ANVIL_HISTORY_RETENTION", "0s", "ANVIL_RECLAIM_DELAY", "1s");

    @TempDir
    static Path folder;

    private final Path data = folder.resolve("data");
    private final StoredObjects objects = new StoredObjects("restored");

    @Test
    void restoredCatalogueDeletesNothingUntilAnOperatorResumes() throws Exception {
        String cursor;
        try (Instance suite = Instance.up(data, SETTINGS);
                SignedRequests requests = new SignedRequests(suite);
                S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket("restored"));
            objects.put(s3, "before", 1 << 20);
            objects.put(s3, "deleted", 1 << 20);
            cursor = FollowedBucket.readFeed(requests, "restored", "")
                    .required("cursor")
                    .asString();
        }
        copy(data.resolve("postgres/data"), folder.resolve("backup"));
        try (Instance suite = Instance.up(data, SETTINGS);
                S3Client s3 = suite.client();
                DriveStates states = states(suite)) {
            increaseEpoch(suite);
            // A deletion reports the present epoch to the drives.
            long live = states.liveBytes();
            objects.put(s3, "after", 1 << 20);
            s3.deleteObject(b -> b.bucket("restored").key("after"));
            Waiting.until("the blob is reclaimed", RECLAIMED, () -> states.liveBytes() == live);
        }
        copy(folder.resolve("backup"), data.resolve("postgres/data"));

        try (Instance suite = Instance.up(data, SETTINGS);
                S3Client s3 = suite.client();
                DriveStates states = states(suite)) {
            Waiting.until("deletions are halted", NOTICED, () -> status(suite).contains("\"halted\": true"));
            try (Meters meters = new Meters(suite)) {
                Duration limit = Duration.ofMinutes(1);
                Waiting.until("the metric shows it", limit, () -> meters.sum("anvil_deletions_halted", "") == 1);
            }
            objects.readBack(s3, "before", "after the restore");
            try (SignedRequests requests = new SignedRequests(suite)) {
                assertThat(requests.send("GET", "restored", "", "anvil-events=&cursor=" + cursor, new byte[0])
                                .text())
                        .contains("restore of the database");
            }
            long live = states.liveBytes();
            s3.deleteObject(b -> b.bucket("restored").key("deleted"));
            objects.put(s3, "meanwhile", 1 << 20);
            Waiting.until(
                    "the reclaim task waits",
                    RECLAIMED,
                    () -> suite.anvil("admin", "tasks", "list", "--json")
                            .output()
                            .contains("reclaim-blob"));
            assertThat(states.liveBytes()).as("nothing is deleted").isGreaterThan(live);

            assertThat(suite.anvil("admin", "sweep", "resume", "--yes")
                            .succeeded()
                            .output())
                    .contains("has resumed");
            assertThat(status(suite)).contains("\"halted\": false");
            assertThat(suite.anvil("admin", "audit").succeeded().output()).contains("sweep.resume");
            Waiting.until(
                    "the blob is reclaimed after the resumption",
                    RECLAIMED.multipliedBy(3),
                    () -> states.liveBytes() == live);
            objects.readBack(s3, "before", "after the resumption");
            objects.readBack(s3, "meanwhile", "after the resumption");
        }
    }

    private static String status(Instance suite) {
        return suite.anvil("admin", "sweep", "status", "--json").succeeded().output();
    }

    private DriveStates states(Instance suite) {
        return new DriveStates(
                suite.variablesIn("services.env").getOrDefault("STORAGE_NODE", ""),
                suite.value("ANVIL_CLUSTER_SECRET"));
    }

    /** Increases the epoch so much that the restored catalogue does not reach it during the test. */
    private static void increaseEpoch(Instance suite) throws SQLException {
        String url = suite.value("REGIONAL_DATABASE_URL");
        String[] parts = url.substring("postgres://".length()).split("[:@]", 3);
        try (Connection connection = DriverManager.getConnection("jdbc:postgresql://" + parts[2], parts[0], parts[1]);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("update catalogue set epoch = epoch + 100000"))
                    .isEqualTo(1);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        new Tool(from, Map.of())
                .run("sh", "-c", "rm -rf '" + to + "' && cp -a '" + from + "' '" + to + "'")
                .succeeded();
    }
}
