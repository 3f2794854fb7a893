package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** {@code anvil server} replaces {@code minio server} in containers. */
@RunsIn(Level.CI)
class MinioServerIT {
    @TempDir
    private Path folder;

    @Test
    void rootUserAndBucketsComeFromTheEnvironment() throws Exception {
        Path data = folder.resolve("data");
        try (Instance up = server(
                        data,
                        Map.of(
                                "MINIO_ROOT_USER", "minioadmin",
                                "MINIO_ROOT_PASSWORD", "minio-secret",
                                "MINIO_DEFAULT_BUCKETS", "photos,website:download"));
                S3Client s3 = up.client()) {
            assertThat(up.value("AWS_ACCESS_KEY_ID")).isEqualTo("minioadmin");
            assertThat(up.value("AWS_SECRET_ACCESS_KEY")).isEqualTo("minio-secret");
            // The output of a container is kept in logs.
            assertThat(up.output()).contains("minioadmin").doesNotContain("minio-secret");
            assertThat(s3.listBuckets().buckets()).extracting("name").containsExactly("photos", "website");
            for (String bucket : new String[] {"photos", "website"}) {
                s3.putObject(request -> request.bucket(bucket).key("index.html"), RequestBody.fromString("Hello"));
            }
            assertThat(status(up, "/website/index.html")).isEqualTo(200);
            assertThat(status(up, "/website")).as("listing").isEqualTo(200);
            assertThat(status(up, "/photos/index.html")).isEqualTo(403);
            s3.deleteBucketPolicy(request -> request.bucket("website"));
            assertThat(status(up, "/website/index.html")).as("closed").isEqualTo(403);
            assertThat(status(up, "/minio/health/live")).isEqualTo(200);
        }
        // As with PostgreSQL's image, the password in the environment is only that of a new data folder.
        try (Instance up = server(
                data,
                Map.of(
                        "MINIO_ROOT_USER", "minioadmin",
                        "MINIO_ROOT_PASSWORD", "another-secret",
                        "MINIO_DEFAULT_BUCKETS", "photos,documents"))) {
            assertThat(up.value("AWS_SECRET_ACCESS_KEY")).isEqualTo("minio-secret");
            assertThat(up.log()).contains("ANVIL_ADMIN_CLIENT_SECRET have no effect");
            try (S3Client s3 = up.client()) {
                assertThat(s3.listBuckets().buckets())
                        .extracting("name")
                        .containsExactly("documents", "photos", "website");
            }
        }
    }

    private static Instance server(Path data, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(Map.of(
                "GRPC_BIND_ADDR", "127.0.0.1:0",
                "MANAGEMENT_BIND_ADDR", "127.0.0.1:0",
                "CLUSTER_LISTEN_ADDR", "/ip4/127.0.0.1/udp/0/quic-v1"));
        all.putAll(variables);
        List<String> command = List.of(Checkout.anvil(), "server", data.toString(), "--address", "127.0.0.1:0");
        return Instance.launch(command, data, all).awaitReady();
    }

    private static int status(Instance up, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(up.value("ANVIL_S3_ENDPOINT") + path))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
