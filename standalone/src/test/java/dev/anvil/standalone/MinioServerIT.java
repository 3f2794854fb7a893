package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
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
        try (Up up = Up.server(
                        data,
                        Map.of(
                                "MINIO_ROOT_USER", "minioadmin",
                                "MINIO_ROOT_PASSWORD", "minio-secret",
                                "MINIO_DEFAULT_BUCKETS", "photos,website:download"));
                S3Client s3 = up.s3()) {
            assertThat(up.env("AWS_ACCESS_KEY_ID")).isEqualTo("minioadmin");
            assertThat(up.env("AWS_SECRET_ACCESS_KEY")).isEqualTo("minio-secret");
            // The output of a container is kept in logs.
            assertThat(up.outputWith("minioadmin")).doesNotContain("minio-secret");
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
        try (Up up = Up.server(
                data,
                Map.of(
                        "MINIO_ROOT_USER", "minioadmin",
                        "MINIO_ROOT_PASSWORD", "another-secret",
                        "MINIO_DEFAULT_BUCKETS", "photos,documents"))) {
            assertThat(up.env("AWS_SECRET_ACCESS_KEY")).isEqualTo("minio-secret");
            assertThat(Files.readString(up.folder().log())).contains("ANVIL_ADMIN_CLIENT_SECRET have no effect");
            try (S3Client s3 = up.s3()) {
                assertThat(s3.listBuckets().buckets())
                        .extracting("name")
                        .containsExactly("documents", "photos", "website");
            }
        }
    }

    @Test
    void folderOfMinioIsRefused() throws Exception {
        Files.createDirectories(folder.resolve("data/.minio.sys"));
        try (Up up = Up.launched(folder.resolve("data"), Map.of())) {
            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.output()).contains("contains the data of MinIO", "moving-from-minio.md");
        }
    }

    private static int status(Up up, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(up.env("ANVIL_S3_ENDPOINT") + path))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
