package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** PostgreSQL, the drives and other files share a small file system. Requires permission to mount one. */
@Timeout(600)
@RunsIn(Level.DATABASES)
class FullDatabaseIT {
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final String BUCKET = "shared";
    private static final Duration NOTICED = Duration.ofSeconds(10);

    @TempDir
    static Path folder;

    private Path root = folder;

    @BeforeEach
    void mount() throws IOException {
        root = Files.createDirectories(folder.resolve("disk"));
        Tool.Outcome mounted =
                new Tool(folder, Map.of()).run("mount", "-t", "tmpfs", "-o", "size=1g", "anvil-test", root.toString());
        assumeTrue(mounted.status() == 0, "cannot mount");
    }

    @AfterEach
    void unmount() {
        new Tool(folder, Map.of()).run("umount", root.toString());
    }

    @Test
    void fullDiskPermitsDeletionsAndTheNextStart() throws Exception {
        StoredObjects objects = new StoredObjects(BUCKET);
        Instance suite = Instance.up(root.resolve("data"), Map.of());
        try (S3Client s3 = suite.client()) {
            objects.createBucket(s3);
            s3.createBucket(b -> b.bucket("versioned").objectLockEnabledForBucket(true));
            for (int i = 0; i < 100; i++) {
                objects.put(s3, "object-" + i, 10_000);
            }

            fill("others", 100);
            Waiting.until("additions are refused", NOTICED, () -> statusOf(() -> copy(s3)) == INSUFFICIENT_STORAGE);
            List<ThrowingCallable> additions = List.of(
                    () -> s3.putObject(b -> b.bucket(BUCKET).key("empty"), RequestBody.empty()),
                    () -> s3.putObjectTagging(b -> b.bucket(BUCKET)
                            .key("object-1")
                            .tagging(t -> t.tagSet(tag -> tag.key("a").value("b")))),
                    () -> s3.createMultipartUpload(b -> b.bucket(BUCKET).key("parts")),
                    () -> s3.createBucket(b -> b.bucket("another")),
                    () -> s3.deleteObject(b -> b.bucket("versioned").key("missing")),
                    () -> s3.putBucketVersioning(b ->
                            b.bucket(BUCKET).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED))));
            assertThat(additions)
                    .allSatisfy(addition -> assertThat(statusOf(addition)).isEqualTo(INSUFFICIENT_STORAGE));
            // The gateway asks the catalogue only from time to time.
            await().untilAsserted(() -> {
                HttpResponse<String> ready = ready(suite);
                assertThat(ready.statusCode()).isEqualTo(200);
                assertThat(ready.body()).contains("\"writable\":false", "\"warnings\":[\"", "nearly full");
            });
            objects.delete(s3, "object-0");

            // The other files also take what the reserve gives back.
            fill("everything", 0);
            Waiting.until("half of the reserve is released", NOTICED, () -> free() > 32 << 20);
            objects.delete(s3, "object-1");
            fill("everything-else", 0);
        }
        suite.kill();

        try (Instance restarted = Instance.up(root.resolve("data"), Map.of());
                S3Client s3 = restarted.client()) {
            objects.allReadBack(s3, "after a start with a full disk");
            for (int i = 2; i < 50; i++) {
                objects.delete(s3, "object-" + i);
            }
            assertThat(statusOf(() -> copy(s3))).isEqualTo(INSUFFICIENT_STORAGE);
            for (String file : List.of("others", "everything", "everything-else")) {
                Files.delete(root.resolve(file));
            }
            Waiting.until("additions are accepted again", NOTICED, () -> {
                objects.put(s3, "after", 10_000);
                return true;
            });
            objects.allAreListed(s3, "at the end");
            objects.allReadBack(s3, "at the end");
        }
    }

    private static void copy(S3Client s3) {
        s3.copyObject(b -> b.sourceBucket(BUCKET)
                .sourceKey("object-99")
                .destinationBucket(BUCKET)
                .destinationKey("object-99")
                .metadataDirective("REPLACE"));
    }

    private static int statusOf(ThrowingCallable call) {
        S3Exception refusal = catchThrowableOfType(S3Exception.class, call);
        return refusal == null ? 200 : refusal.statusCode();
    }

    private static HttpResponse<String> ready(Instance suite) throws IOException, InterruptedException {
        URI uri = suite.s3Endpoint().resolve("/ready");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private long free() {
        return root.toFile().getUsableSpace();
    }

    /** Writes a file that leaves this many megabytes free. */
    private void fill(String file, int megabytes) {
        long size = Math.max(0, free() - ((long) megabytes << 20));
        // Ends with a failure if another process was faster, which is as good.
        new Tool(root, Map.of()).run("sh", "-c", "head -c " + size + " /dev/zero > '" + root.resolve(file) + "'");
    }
}
