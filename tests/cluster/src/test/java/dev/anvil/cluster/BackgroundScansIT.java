package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cluster.peer.DriveStates;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Tagging;

/** The audit, the sweep and the lifecycle skip what has not changed, and still find all that they must (ADR 76). */
@Timeout(600)
@RunsIn(Level.DRIVES)
class BackgroundScansIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String SHARDS = "select shard_id from blob, slots_of(blob_id, placement)";

    @TempDir
    static Path folder;

    private static Instance up;

    @BeforeAll
    static void up() {
        up = Instance.up(
                folder.resolve("data"),
                Map.of(
                        "ANVIL_COMMIT_AGE",
                        "10s",
                        "ANVIL_SWEEP_AGE",
                        "15s",
                        "ANVIL_SWEEP_EVERY",
                        "2s",
                        "ANVIL_AUDIT_EVERY",
                        "2s",
                        "ANVIL_LIFECYCLE_EVERY",
                        "1s",
                        "ANVIL_LIFECYCLE_DAY",
                        "1s",
                        "ANVIL_JAVA_OPTS",
                        "-Danvil.lifecycle.large-bucket=20"));
    }

    @AfterAll
    static void down() {
        up.close();
    }

    @Test
    void storedSummariesHideNoMissingShardAndTheSweepDeletesOnlyGarbage() {
        StoredObjects objects = new StoredObjects("summarized");
        try (S3Client s3 = up.client();
                DriveStates drives = new DriveStates(
                        up.variablesIn("services.env").getOrDefault("STORAGE_NODE", ""),
                        up.value("ANVIL_CLUSTER_SECRET"))) {
            s3.createBucket(b -> b.bucket("summarized"));
            // The second loss is that of the shard that the first repair has written.
            for (String victim : List.of(SHARDS + " order by 1 limit 1", "select shard_id from stray_shard")) {
                IntStream.range(0, 20).forEach(key -> objects.put(s3, "k" + key, 300_000));
                String shard = query(victim).getFirst();
                Waiting.until("a stored summary has the shard", LIMIT, () -> {
                    var _ = query("select split_census_ranges(8)");
                    return query("select millis_of_id('" + shard + "') < until_millis from shard_summary")
                            .contains("t");
                });
                drives.lose(shard);
                Waiting.until(
                        "the shard is replaced", LIMIT, () -> !query(SHARDS).contains(shard));
            }

            s3.putObject(b -> b.bucket("summarized").key("garbage"), RequestBody.fromString("garbage"));
            assertThat(query("delete from blob where length < 100 returning 1")).hasSize(1);
            Waiting.until("the garbage is swept", LIMIT, () -> query(SHARDS).containsAll(drives.shards()));

            assertThat(drives.shards()).hasSize(240).containsExactlyInAnyOrderElementsOf(query(SHARDS));
            assertThat(query("select sum(placement_version) from blob"))
                    .as("repairs")
                    .containsExactly("2");
            IntStream.range(0, 20).forEach(key -> objects.readBack(s3, "k" + key, "after the sweep"));
        }
    }

    @Test
    void largeBucketExpiresATaggedObjectItsVersionsAndItsMarkerWithoutAScan() {
        try (S3Client s3 = up.client()) {
            s3.createBucket(b -> b.bucket("large"));
            s3.putBucketVersioning(b -> b.bucket("large").versioningConfiguration(v -> v.status("Enabled")));
            for (int key = 0; key < 40; key++) {
                for (String name : List.of("k", "k" + key)) {
                    s3.putObject(b -> b.bucket("large").key(name), RequestBody.empty());
                }
            }
            s3.putBucketLifecycleConfiguration(b -> b.bucket("large")
                    .lifecycleConfiguration(all -> all.rules(rule -> rule.id("tagged")
                            .status("Enabled")
                            .filter(filter -> filter.tag(tag -> tag.key("keep").value("no")))
                            .expiration(by -> by.days(1))
                            .noncurrentVersionExpiration(by -> by.noncurrentDays(3)))));
            Waiting.until(
                    "a run reads nothing",
                    LIMIT,
                    () -> up.anvil("admin", "tasks", "list", "--json").output().contains("read 0 versions"));

            String oldest = s3.listObjectVersions(b -> b.bucket("large"))
                    .versions()
                    .get(39)
                    .versionId();
            Tagging tags =
                    Tagging.builder().tagSet(tag -> tag.key("keep").value("no")).build();
            s3.putObjectTagging(
                    b -> b.bucket("large").key("k").versionId(oldest).tagging(tags));
            s3.putObjectTagging(b -> b.bucket("large").key("k1").tagging(tags));

            Waiting.until("both have expired", LIMIT, () -> {
                var listed = s3.listObjectVersions(b -> b.bucket("large"));
                return listed.versions().size() == 78 && listed.deleteMarkers().isEmpty();
            });
            assertThat(s3.listObjectVersions(b -> b.bucket("large")).versions())
                    .noneMatch(version ->
                            version.key().equals("k1") || version.versionId().equals(oldest));
        }
    }

    private static List<String> query(String sql) {
        try (Connection connection = new RegionalDatabase(up).connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new AssertionError(sql, e);
        }
    }
}
