package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Two regions on one machine, as described in docs/operations/regions.md: one global database and two regional ones.
 */
@RunsIn(Level.SITES)
class TwoRegionsIT {
    private static final String FIRST = "eu-west-1";
    private static final String SECOND = "us-west-2";
    private static final String MEMORY = "-Xmx224m -XX:MaxDirectMemorySize=96m";
    private static final long LARGER_THAN_MEMORY = 340L << 20;

    @TempDir
    static Path folder;

    @Test
    void regionsServeTheirBucketsAndRedirectOrForwardOtherRequests() throws Exception {
        try (Instance first =
                Instance.up(folder.resolve("first"), Map.of("REGION", FIRST, "ANVIL_FORWARD_TO_REGIONS", "false"))) {
            String secondDatabase = createDatabase(first.value("GLOBAL_DATABASE_URL"));
            try (Instance second = Instance.up(folder.resolve("second"), shared(first, secondDatabase));
                    S3Client inFirst = first.client();
                    S3Client inSecond = second.client(second.s3Endpoint(), first.keys(), SECOND)) {
                first.anvil("admin", "regions", "update", SECOND, "--url", url(second))
                        .succeeded();
                inFirst.createBucket(b -> b.bucket("in-first"));
                inSecond.createBucket(b -> b.bucket("in-second"));
                inFirst.putObject(b -> b.bucket("in-first").key("a"), RequestBody.fromString("first"));
                inSecond.putObject(b -> b.bucket("in-second").key("a"), RequestBody.fromString("second"));

                assertThatThrownBy(() -> inFirst.getObjectAsBytes(
                                b -> b.bucket("in-second").key("a")))
                        .isInstanceOfSatisfying(S3Exception.class, elsewhere -> {
                            assertThat(elsewhere.statusCode()).isEqualTo(301);
                            assertThat(elsewhere.awsErrorDetails().errorCode()).isEqualTo("PermanentRedirect");
                            assertThat(elsewhere
                                            .awsErrorDetails()
                                            .sdkHttpResponse()
                                            .firstMatchingHeader("x-amz-bucket-region"))
                                    .contains(SECOND);
                        });
                assertThat(inFirst.getBucketLocation(b -> b.bucket("in-second")).locationConstraintAsString())
                        .isEqualTo(SECOND);
                assertThatThrownBy(() -> inSecond.createBucket(b -> b.bucket("in-first")))
                        .isInstanceOf(S3Exception.class);
                assertThat(inFirst.listBuckets().buckets()).hasSize(2);
                assertSecondRegionForwardsRequests(first, inSecond);
                assertForwardedBodiesMayExceedTheMemory(inSecond);
                assertCopiesBetweenRegionsAreRefused(inFirst, inSecond);
                assertDisabledUserIsRefusedInBothRegions(first, second);
                assertCachedBucketsAreServedWithoutTheGlobalDatabase(first, inFirst, inSecond);
            }
            // A region works while the other one is down.
            try (S3Client inFirst = first.client()) {
                assertThat(inFirst.getObjectAsBytes(b -> b.bucket("in-first").key("a"))
                                .asUtf8String())
                        .isEqualTo("first");
            }
        }
    }

    /** The second region forwards requests, as by default. The first one is configured to redirect its clients. */
    private static void assertSecondRegionForwardsRequests(Instance first, S3Client inSecond) {
        first.anvil("admin", "regions", "update", FIRST, "--url", url(first)).succeeded();
        assertThat(inSecond.getObjectAsBytes(b -> b.bucket("in-first").key("a")).asUtf8String())
                .isEqualTo("first");
        byte[] large = new byte[(9 << 20) + 1];
        new Random(5).nextBytes(large);
        inSecond.putObject(b -> b.bucket("in-first").key("large"), RequestBody.fromBytes(large));
        assertThat(inSecond.getObjectAsBytes(
                                b -> b.bucket("in-first").key("large").range("bytes=1000000-9000000"))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(large, 1_000_000, 9_000_001));
        assertThat(inSecond.listObjectsV2(b -> b.bucket("in-first")).contents()).hasSize(2);
        assertThatThrownBy(() -> inSecond.headObject(b -> b.bucket("in-first").key("none")))
                .isInstanceOf(NoSuchKeyException.class);
    }

    /** The memory of the second region is limited by {@link #MEMORY}. */
    private static void assertForwardedBodiesMayExceedTheMemory(S3Client inSecond) throws Exception {
        Path file = RandomBytes.file(folder.resolve("large"), 7, LARGER_THAN_MEMORY);
        inSecond.putObject(b -> b.bucket("in-first").key("larger"), RequestBody.fromFile(file));
        Path back = folder.resolve("back");
        inSecond.getObject(b -> b.bucket("in-first").key("larger"), back);
        assertThat(Files.mismatch(file, back)).isEqualTo(-1);
        Files.delete(file);
        Files.delete(back);
        inSecond.deleteObject(b -> b.bucket("in-first").key("larger"));
    }

    /** Objects are not copied between regions. The error message describes the alternatives. */
    private static void assertCopiesBetweenRegionsAreRefused(S3Client inFirst, S3Client inSecond) {
        for (S3Client client : List.of(inFirst, inSecond)) {
            for (List<String> direction : List.of(List.of("in-first", "in-second"), List.of("in-second", "in-first"))) {
                assertThatThrownBy(() -> client.copyObject(b -> b.sourceBucket(direction.getFirst())
                                .sourceKey("a")
                                .destinationBucket(direction.getLast())
                                .destinationKey("copied")))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                refused -> assertThat(refused.statusCode()).isIn(301, 501));
            }
        }
        assertThat(inFirst.listObjectsV2(b -> b.bucket("in-first").prefix("copied"))
                        .contents())
                .isEmpty();
        assertThat(inSecond.listObjectsV2(b -> b.bucket("in-second").prefix("copied"))
                        .contents())
                .isEmpty();
    }

    /**
     * Both regions continue with cached buckets, including those of the other region. Requests that need the global
     * database are refused until it is reachable again.
     */
    private static void assertCachedBucketsAreServedWithoutTheGlobalDatabase(
            Instance first, S3Client inFirst, S3Client inSecond) throws SQLException {
        URI global = URI.create(first.value("GLOBAL_DATABASE_URL"));
        String name = global.getPath().substring(1);
        String server = first.value("GLOBAL_DATABASE_URL").replace("/" + name, "/postgres");
        execute(server, "alter database " + name + " allow_connections false");
        execute(server, "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
        try {
            assertThatThrownBy(() -> inFirst.createBucket(b -> b.bucket("cannot-be-made")))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            unavailable -> assertThat(unavailable.statusCode()).isEqualTo(503));
            for (int round = 0; round < 10; round++) {
                String key = "without-global-" + round;
                inFirst.putObject(b -> b.bucket("in-first").key(key), RequestBody.fromString(key));
                inSecond.putObject(b -> b.bucket("in-second").key(key), RequestBody.fromString(key));
                assertThat(inFirst.getObjectAsBytes(b -> b.bucket("in-first").key(key))
                                .asUtf8String())
                        .isEqualTo(key);
                assertThat(inSecond.getObjectAsBytes(b -> b.bucket("in-second").key(key))
                                .asUtf8String())
                        .isEqualTo(key);
                assertThat(inSecond.getObjectAsBytes(b -> b.bucket("in-first").key(key))
                                .asUtf8String())
                        .as("forwarded request")
                        .isEqualTo(key);
            }
            assertThat(inFirst.listObjectsV2(b -> b.bucket("in-first").prefix("without-global-"))
                            .contents())
                    .hasSize(10);
        } finally {
            execute(server, "alter database " + name + " allow_connections true");
        }
        Waiting.until("buckets can be created again", Duration.ofSeconds(20), () -> {
            inFirst.createBucket(b -> b.bucket("made-afterwards"));
            return true;
        });
    }

    /** An administrator of one region revokes the user, and the gateway of the other one must refuse it. */
    private static void assertDisabledUserIsRefusedInBothRegions(Instance first, Instance second)
            throws InterruptedException {
        String made = first.anvil(
                        "user", "create", "--tenant", "default", "--name", "temporary", "--policy", "*|*", "--json")
                .succeeded()
                .output();
        try (S3Client temporary = second.client(second.s3Endpoint(), JsonFields.keys(made), SECOND)) {
            assertThat(temporary
                            .getObjectAsBytes(b -> b.bucket("in-second").key("a"))
                            .asUtf8String())
                    .isEqualTo("second");
            first.anvil("user", "update", "temporary", "--tenant", "default", "--disable")
                    .succeeded();
            long disabled = System.nanoTime();
            while (isServed(temporary)) {
                assertThat(Duration.ofNanos(System.nanoTime() - disabled)).isLessThan(Duration.ofSeconds(2));
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }

    private static boolean isServed(S3Client client) {
        try {
            return !client.getObjectAsBytes(b -> b.bucket("in-second").key("a"))
                    .asUtf8String()
                    .isEmpty();
        } catch (S3Exception e) {
            assertThat(e.awsErrorDetails().errorCode()).isEqualTo("InvalidAccessKeyId");
            return false;
        }
    }

    private static Map<String, String> shared(Instance first, String regionalDatabase) {
        return Map.of(
                "ANVIL_JAVA_OPTS",
                MEMORY,
                "REGION",
                SECOND,
                "GLOBAL_DATABASE_URL",
                first.value("GLOBAL_DATABASE_URL"),
                "REGIONAL_DATABASE_URL",
                regionalDatabase,
                "JWT_SECRET",
                first.value("JWT_SECRET"),
                "ANVIL_SECRET_ENCRYPTION_KEY",
                first.value("ANVIL_SECRET_ENCRYPTION_KEY"),
                "ANVIL_CLUSTER_SECRET",
                first.value("ANVIL_CLUSTER_SECRET"));
    }

    private static String url(Instance suite) {
        return suite.s3Endpoint().toString();
    }

    /** Creates a database on the server of the first region. */
    private static String createDatabase(String globalUrl) throws SQLException {
        execute(globalUrl, "create database second_region encoding 'UTF8' template template0");
        return globalUrl.substring(0, globalUrl.lastIndexOf('/')) + "/second_region";
    }

    private static void execute(String url, String sql) throws SQLException {
        URI database = URI.create(url);
        String[] login = database.getUserInfo().split(":", 2);
        String address = "jdbc:postgresql://" + database.getHost() + ":" + database.getPort() + database.getPath();
        try (Connection connection = DriverManager.getConnection(address, login[0], login.length > 1 ? login[1] : "");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
