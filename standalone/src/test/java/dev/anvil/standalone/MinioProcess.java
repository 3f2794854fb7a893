package dev.anvil.standalone;

import dev.anvil.gateway.protocol.minio.MinioAdminClient;
import dev.anvil.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;

/** A MinIO server with one drive. */
final class MinioProcess implements AutoCloseable {
    static final String USER = "minioadmin";
    static final String PASSWORD = "minio-secret";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Process process;
    private final String endpoint;

    private MinioProcess(Process process, String endpoint) {
        this.process = process;
        this.endpoint = endpoint;
    }

    /** Returns the programs {@code minio} and {@code minio-VERSION} in all folders of the PATH. */
    static Stream<Path> installed() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> new File(folder).listFiles((_, name) -> name.matches("minio(-[0-9.]+)?")))
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .map(File::toPath)
                .filter(Files::isExecutable)
                .distinct();
    }

    static MinioProcess start(Path program, Path folder) throws IOException, InterruptedException {
        int port = FreePorts.one();
        ProcessBuilder builder = new ProcessBuilder(
                        program.toString(),
                        "server",
                        folder.resolve("minio").toString(),
                        "--address",
                        "127.0.0.1:" + port,
                        "--console-address",
                        "127.0.0.1:0")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("minio.log").toFile());
        builder.environment().put("MINIO_ROOT_USER", USER);
        builder.environment().put("MINIO_ROOT_PASSWORD", PASSWORD);
        builder.environment()
                .put("MINIO_KMS_SECRET_KEY", "test:" + Base64.getEncoder().encodeToString(new byte[32]));
        builder.environment().put("HOME", folder.toString());
        MinioProcess minio = new MinioProcess(builder.start(), "http://127.0.0.1:" + port);
        try (S3Client s3 = minio.s3()) {
            long end = System.nanoTime() + LIMIT.toNanos();
            while (true) {
                try {
                    var _ = s3.listBuckets();
                    return minio;
                } catch (SdkException e) {
                    if (System.nanoTime() > end || !minio.process.isAlive()) {
                        minio.close();
                        throw new AssertionError(Files.readString(folder.resolve("minio.log")), e);
                    }
                    Thread.sleep(100);
                }
            }
        }
    }

    String endpoint() {
        return endpoint;
    }

    S3Client s3() {
        return S3Client.builder()
                .endpointOverride(URI.create(endpoint))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, PASSWORD)))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                // MinIO before 2025 requires Content-MD5, which newer SDKs replace by another checksum.
                .addPlugin(LegacyMd5Plugin.create())
                .build();
    }

    MinioAdminClient administrator() {
        return new MinioAdminClient(endpoint, USER, PASSWORD);
    }

    @Override
    public void close() {
        process.destroy();
        var _ = process.onExit().join();
    }
}
