package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The metadata services get the URL of an empty regional database, one after the other as in a rolling update, while
 * the other services keep running. The global database stays the same, so the buckets and the access keys still exist.
 */
@RunsIn(Level.DATABASES)
class WrongCatalogueIT {
    private static final String BUCKET = "kept";
    private static final Duration SWEEP_AGE = Duration.ofSeconds(25);
    private static final RequestBody CONTENT = RequestBody.fromBytes(new byte[300_000]);

    private final StoredObjects objects = new StoredObjects(BUCKET);

    @Test
    void wrongCatalogueAcknowledgesNothingAndLosesNothing(@TempDir Path folder) throws SQLException {
        Map<String, String> settings = Map.of(
                "ANVIL_COMMIT_AGE", "20s", "ANVIL_SWEEP_AGE", SWEEP_AGE.toSeconds() + "s", "ANVIL_SWEEP_EVERY", "2s");
        try (SeparateProcesses suite = SeparateProcesses.start(folder, settings, ServiceKind.METADATA);
                S3Client s3 = suite.client()) {
            objects.createBucket(s3);
            put(s3, "before");
            Instant sweepable = Instant.now().plus(SWEEP_AGE);
            String upload =
                    s3.createMultipartUpload(b -> b.bucket(BUCKET).key("parts")).uploadId();
            createEmptyDatabase(suite);
            ServiceProcess first = suite.all(ServiceKind.METADATA).getFirst();
            ServiceProcess second = suite.all(ServiceKind.METADATA).getLast();

            restart(suite, second, "empty");
            // From now on, a sweep that believed the empty catalogue would delete the shards.
            Waiting.until("the shards are old", SWEEP_AGE, () -> Instant.now().isAfter(sweepable));
            put(s3, "with-one-wrong-replica");
            objects.allReadBack(s3, "with one wrong replica");

            first.stop();
            awaitReadiness(suite, 503, "the drives belong to catalogue");
            assertThatNothingIsServed(s3, upload);

            ServiceProcess gateway = suite.all(ServiceKind.GATEWAY).getFirst();
            gateway.stop();
            gateway.launch();
            awaitReadiness(suite, 503, "the drives belong to catalogue");
            assertThatNothingIsServed(s3, upload);
            assertThat(suite.anvil("alerts", "show").output())
                    .contains("belong to another catalogue", "REGIONAL_DATABASE_URL");

            first.start();
            awaitReadiness(suite, 200, "\"writable\":true");
            put(s3, "after");
            objects.allReadBack(s3, "with the right catalogue again");
        }
    }

    private void put(S3Client s3, String prefix) {
        for (int i = 0; i < 10; i++) {
            objects.put(s3, prefix + "-" + i, i * 50_000);
        }
    }

    private static void assertThatNothingIsServed(S3Client s3, String upload) {
        List<ThrowingCallable> requests = List.of(
                () -> s3.putObject(b -> b.bucket(BUCKET).key("refused"), CONTENT),
                () -> s3.putObject(b -> b.bucket(BUCKET).key("refused"), RequestBody.empty()),
                () -> s3.createMultipartUpload(b -> b.bucket(BUCKET).key("refused")),
                () -> s3.uploadPart(
                        b -> b.bucket(BUCKET).key("parts").uploadId(upload).partNumber(1), CONTENT),
                () -> s3.copyObject(b -> b.sourceBucket(BUCKET)
                        .sourceKey("before-1")
                        .destinationBucket(BUCKET)
                        .destinationKey("refused")),
                () -> s3.deleteObject(b -> b.bucket(BUCKET).key("before-1")),
                () -> s3.createBucket(b -> b.bucket("refused")),
                // An empty listing would make a client that mirrors the bucket delete its own files.
                () -> s3.listObjectsV2(b -> b.bucket(BUCKET)));
        assertThat(requests)
                .allSatisfy(request -> assertThatThrownBy(request)
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                refusal -> assertThat(refusal.statusCode()).isEqualTo(503)));
    }

    private static void createEmptyDatabase(SeparateProcesses suite) throws SQLException {
        try (Connection connection = suite.postgres().getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create database empty encoding 'UTF8' template template0");
        }
    }

    private static void restart(SeparateProcesses suite, ServiceProcess metadata, String database) {
        metadata.stop();
        String url =
                "postgres://postgres:postgres@127.0.0.1:" + suite.postgres().getPort() + "/" + database;
        metadata.set(Map.of("REGIONAL_DATABASE_URL", url)).start();
    }

    private static void awaitReadiness(SeparateProcesses suite, int status, String text) {
        HttpRequest request =
                HttpRequest.newBuilder(suite.s3Endpoint().resolve("/ready")).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        HttpResponse<String> ready = http.send(request, HttpResponse.BodyHandlers.ofString());
                        assertThat(ready.body()).contains(text);
                        assertThat(ready.statusCode()).isEqualTo(status);
                    });
        }
    }
}
