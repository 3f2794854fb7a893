package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.cluster.peer.OperatorChanges;
import dev.anvil.runtime.metric.KnownMetric;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Runs the common checks on a suite that was started with {@code anvil up}. */
@RunsIn(Level.CI)
class AllInOneIT extends EndToEndChecks {
    private static final Duration LONGEST_EXPIRY = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    private static Suite suite;

    @BeforeAll
    static void up() {
        suite = Instance.up(
                folder.resolve("data"),
                Map.of(
                        "ANVIL_HISTORY_RETENTION",
                        "0s",
                        "ANVIL_RECLAIM_DELAY",
                        "1s",
                        "ANVIL_LIFECYCLE_DAY",
                        "1s",
                        "ANVIL_LIFECYCLE_EVERY",
                        "1s"));
    }

    @AfterAll
    static void down() {
        suite.close();
    }

    @Override
    Suite suite() {
        return suite;
    }

    @Test
    void lifecycleDeletesExpiredObjects() {
        try (S3Client s3 = suite.client(suite.s3Endpoint(), suite.keys(), suite.region())) {
            s3.createBucket(b -> b.bucket("due"));
            s3.putBucketLifecycleConfiguration(b -> b.bucket("due")
                    .lifecycleConfiguration(all -> all.rules(rule -> rule.id("days")
                            .status(ExpirationStatus.ENABLED)
                            .filter(filter -> filter.prefix("old/"))
                            .expiration(by -> by.days(1)))));
            s3.putObject(b -> b.bucket("due").key("old/a"), RequestBody.fromString("a"));
            s3.putObject(b -> b.bucket("due").key("new/a"), RequestBody.fromString("a"));
            Waiting.until(
                    "the old object is deleted",
                    LONGEST_EXPIRY,
                    () -> s3.listObjectsV2(b -> b.bucket("due")).keyCount() == 1);
            assertThat(s3.headObject(b -> b.bucket("due").key("new/a")).contentLength())
                    .isEqualTo(1);
        }
    }

    @Test
    void lifecycleKeepsTheNewestVersionsOverPages() throws Exception {
        try (S3Client s3 = suite.client();
                ExecutorService clients = Executors.newFixedThreadPool(8)) {
            s3.createBucket(b -> b.bucket("kept"));
            s3.putBucketVersioning(b -> b.bucket("kept").versioningConfiguration(v -> v.status("Enabled")));
            Callable<PutObjectResponse> put =
                    () -> s3.putObject(b -> b.bucket("kept").key("k"), RequestBody.empty());
            for (Future<PutObjectResponse> version : clients.invokeAll(Collections.nCopies(1_010, put))) {
                version.get();
            }
            Instant old = Instant.now().plusSeconds(3);
            Waiting.until(
                    "the versions are old enough to expire",
                    Duration.ofSeconds(5),
                    () -> Instant.now().isAfter(old));
            s3.putBucketLifecycleConfiguration(b -> b.bucket("kept")
                    .lifecycleConfiguration(all -> all.rules(rule -> rule.id("newest")
                            .status(ExpirationStatus.ENABLED)
                            .filter(filter -> filter.prefix(""))
                            .noncurrentVersionExpiration(
                                    by -> by.noncurrentDays(1).newerNoncurrentVersions(3)))));
            Waiting.until("expired versions are deleted", LONGEST_EXPIRY, () -> versions(s3, "kept") <= 4);
            assertThat(versions(s3, "kept")).isEqualTo(4);
        }
    }

    private static int versions(S3Client s3, String bucket) {
        return s3.listObjectVersions(b -> b.bucket(bucket)).versions().size();
    }

    @Test
    void onePortServesTheMetricsOfAllServices() {
        try (Meters meters = new Meters(suite);
                S3Client s3 = suite.client(suite.s3Endpoint(), suite.keys(), suite.region())) {
            s3.createBucket(b -> b.bucket("measured"));
            assertThat(meters.sum("grpc_server_seconds_count", "service=\"metadata\""))
                    .isPositive();
            assertThat(meters.series("anvil_storage_drive_usable_bytes"))
                    .hasSize(6)
                    .allMatch(drive -> drive.contains("service=\"storage-node\""));
            assertThat(meters.sum("anvil_membership_services", "state=\"up\"")).isPositive();
            assertThat(meters.series("anvil_tasks_running")).hasSize(1);
            assertThat(meters.series("anvil_s3_requests_active"))
                    .singleElement()
                    .asString()
                    .contains("service=\"gateway\"");
            assertThat(List.of("process_uptime_seconds", "jvm_threads_live_threads", "system_cpu_count"))
                    .allSatisfy(name -> assertThat(meters.series(name))
                            .singleElement()
                            .asString()
                            .doesNotContain("service="));
        }
    }

    @Test
    void scrapedMetricsAreThoseOfTheReference() {
        try (Meters meters = new Meters(suite)) {
            assertThat(meters.names().filter(name -> name.startsWith("anvil_")).distinct())
                    .hasSizeGreaterThan(40);
            assertThat(MetricAssertions.missing(meters.names())).isEmpty();
            String scrape = meters.text();
            assertThat(KnownMetric.values())
                    .filteredOn(metric -> scrape.contains("# TYPE " + metric.prometheusName() + " "))
                    .hasSizeGreaterThan(40)
                    .allSatisfy(metric -> MetricAssertions.assertMatches(metric, scrape));
        }
    }

    @Test
    void encryptedObjectsAreNotStoredInPlainText() {
        String secret = "encrypted text: " + UUID.randomUUID();
        String open = "plain text: " + UUID.randomUUID();
        try (S3Client s3 = suite.client(suite.s3Endpoint(), suite.keys(), suite.region())) {
            s3.createBucket(b -> b.bucket("at-rest"));
            s3.putObject(
                    b -> b.bucket("at-rest").key("secret").serverSideEncryption(ServerSideEncryption.AES256),
                    RequestBody.fromString(secret));
            s3.putObject(b -> b.bucket("at-rest").key("open"), RequestBody.fromString(open));
        }
        // The compaction after other tests can remove a segment that the search has listed.
        await().ignoreException(NoSuchFileException.class).until(() -> {
            assertThat(isStoredOnADrive(secret)).isFalse();
            return isStoredOnADrive(open);
        });
    }

    @Test
    void readCompletesAlthoughTheObjectIsDeleted() throws Exception {
        Path file = RandomBytes.file(folder.resolve("to-read"), 83, 64L << 20);
        try (S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket("read-slowly"));
            s3.putObject(b -> b.bucket("read-slowly").key("k"), RequestBody.fromFile(file));
            s3.putObject(b -> b.bucket("read-slowly").key("unread"), RequestBody.fromString("unread"));
            String unread = querySingleValue("REGIONAL_DATABASE_URL", "select max(blob_id::text) from blob");
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream in = s3.getObject(b -> b.bucket("read-slowly").key("k"))) {
                digest.update(in.readNBytes(1 << 20));
                s3.deleteObject(b -> b.bucket("read-slowly").key("k"));
                s3.deleteObject(b -> b.bucket("read-slowly").key("unread"));
                Waiting.until(
                        "the blob without a reader is forgotten", Duration.ofSeconds(20), () -> isForgotten(unread));
                digest.update(in.readAllBytes());
            }
            assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(RandomBytes.sha256(file));
        }
    }

    private static boolean isForgotten(String blob) {
        try {
            return querySingleValue("REGIONAL_DATABASE_URL", "select state from blob where blob_id = '" + blob + "'")
                    .equals("3");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void interruptedUploadIsResumed() throws Exception {
        int parts = 8;
        long part = 5L << 20;
        Path file = RandomBytes.file(folder.resolve("to-send"), 81, parts * part);
        try (S3Client s3 = suite.client();
                StallingRelay relay = new StallingRelay(suite.apiEndpoint().getPort())) {
            s3.createBucket(b -> b.bucket("killed-put"));
            List<String> put =
                    List.of("cp", file.toString(), "s3://killed-put/k", "--part-size", "5MiB", "--parallel", "2");
            relay.stallAfter(parts * part / 2);
            killWhenStalled(relay, put);
            String upload = s3.listMultipartUploads(b -> b.bucket("killed-put"))
                    .uploads()
                    .getFirst()
                    .uploadId();
            int stored = s3.listParts(b -> b.bucket("killed-put").key("k").uploadId(upload))
                    .parts()
                    .size();
            assertThat(stored).isBetween(1, parts - 1);

            relay.stallAfter(Long.MAX_VALUE);
            through(relay, put).succeeded();
            assertThat(relay.passed()).isBetween((parts - stored - 1) * part, (parts - stored) * part + part / 2);
            Path back = folder.resolve("sent");
            s3.getObject(b -> b.bucket("killed-put").key("k"), back);
            assertThat(RandomBytes.sha256(back)).isEqualTo(RandomBytes.sha256(file));
        }
    }

    @Test
    void interruptedDownloadIsResumed() throws Exception {
        long size = 40L << 20;
        Path file = RandomBytes.file(folder.resolve("to-fetch"), 82, size);
        Path to = Files.createDirectories(folder.resolve("fetched"));
        try (S3Client s3 = suite.client();
                StallingRelay relay = new StallingRelay(suite.apiEndpoint().getPort())) {
            s3.createBucket(b -> b.bucket("killed-get"));
            s3.putObject(b -> b.bucket("killed-get").key("k"), RequestBody.fromFile(file));
            List<String> get =
                    List.of("cp", "s3://killed-get/k", to.resolve("k").toString());
            relay.stallAfter(size / 2);
            killWhenStalled(relay, get);
            assertThat(to.resolve("k")).doesNotExist();
            long stored = partialBytes(to);
            assertThat(stored).isBetween(1L << 20, size / 2);

            relay.stallAfter(Long.MAX_VALUE);
            through(relay, get).succeeded();
            assertThat(relay.passed()).isBetween(size - stored, size - stored + (2L << 20));
            assertThat(RandomBytes.sha256(to.resolve("k"))).isEqualTo(RandomBytes.sha256(file));
            try (Stream<Path> left = Files.list(to)) {
                assertThat(left).containsExactly(to.resolve("k"));
            }
        }
    }

    private static long partialBytes(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return Files.size(files.findFirst().orElseThrow());
        }
    }

    private static void killWhenStalled(StallingRelay relay, List<String> arguments) throws Exception {
        ChildProcess client = new Tool(folder, environment()).start(command(relay, arguments));
        relay.awaitStall();
        client.kill();
        relay.cut();
    }

    private static Tool.Outcome through(StallingRelay relay, List<String> arguments) {
        return new Tool(folder, environment()).run(command(relay, arguments));
    }

    private static List<String> command(StallingRelay relay, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil()));
        command.addAll(arguments);
        command.addAll(List.of("--endpoint", relay.address()));
        return command;
    }

    /** The state of unfinished uploads is stored in a separate folder. */
    private static Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(suite.env());
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return environment;
    }

    @Test
    void auditLogContainsEveryAdministrativeChange() throws Exception {
        try (S3Client s3 = suite.client()) {
            for (String bucket : OperatorChanges.VERSIONED_BUCKETS) {
                s3.createBucket(b -> b.bucket(bucket));
                s3.putBucketVersioning(b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
            }
        }
        try (OperatorChanges operator = new OperatorChanges(
                suite.apiEndpoint(), suite.keys().id(), suite.keys().secret(), suite.value("ANVIL_CLUSTER_SECRET"))) {
            Map<String, List<String>> noted = operator.makeAll(waitingTask());
            assertThat(noted.keySet()).isEqualTo(OperatorChanges.all());
            assertThat(noted)
                    .allSatisfy((change, actors) -> assertThat(actors)
                            .as(change)
                            .isNotEmpty()
                            .allMatch(actor -> actor.contains(suite.keys().id())));
        }
    }

    /** Adds a task that is never leased, because its region does not exist. */
    private static long waitingTask() throws SQLException {
        return Long.parseLong(querySingleValue("GLOBAL_DATABASE_URL", """
                insert into task (type, region, subject, due, created)
                values (99, 'nowhere-1', 'nothing', now(), now()) returning task_id"""));
    }

    private static String querySingleValue(String database, String question) throws SQLException {
        URI address = URI.create(suite.value(database));
        String[] login = address.getUserInfo().split(":", 2);
        String url = "jdbc:postgresql://" + address.getHost() + ":" + address.getPort() + address.getPath();
        try (Connection connection = DriverManager.getConnection(url, login[0], login.length > 1 ? login[1] : "");
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery(question)) {
            answer.next();
            return answer.getString(1);
        }
    }

    /** Reads only the segments, because a drive replaces its other files at any time. */
    private static boolean isStoredOnADrive(String text) throws IOException {
        for (int drive = 1; drive <= 6; drive++) {
            try (DirectoryStream<Path> segments =
                    Files.newDirectoryStream(folder.resolve("data/drives/drive-" + drive), "segment-*")) {
                for (Path segment : segments) {
                    if (new String(Files.readAllBytes(segment), StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
