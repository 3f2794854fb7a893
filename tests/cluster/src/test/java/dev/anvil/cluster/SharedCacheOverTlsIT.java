package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A Redis server that accepts only TLS, and a suite that trusts its certificate authority or another one. */
@RunsIn(Level.PROXIES)
class SharedCacheOverTlsIT {
    private static final String BUCKET = "shared";

    @TempDir
    static Path folder;

    @Test
    void sharedCacheUsesTlsAndIsSkippedWithAWrongAuthority() throws Exception {
        TestCertificate own = TestCertificate.make(folder.resolve("own"));
        TestCertificate otherAuthority = TestCertificate.make(folder.resolve("other-authority"));
        Path data = folder.resolve("data");
        int port = FreePorts.one();
        try (RedisProcess redis = RedisProcess.startWithTls(port, own)) {
            try (Instance suite = Instance.up(data, settings(port, own));
                    S3Client client = suite.client()) {
                client.createBucket(b -> b.bucket(BUCKET));
                Waiting.until("Redis contains entries", Duration.ofSeconds(20), () -> {
                    client.headBucket(b -> b.bucket(BUCKET));
                    return redis.keys() > 0;
                });
            }
            Waiting.until("the shared entries have expired", Duration.ofSeconds(20), () -> redis.keys() == 0);
            assertThat(log(data)).doesNotContain("ANVIL_SHARED_CACHE_CA");
            try (Instance suite = Instance.up(data, settings(port, otherAuthority));
                    S3Client client = suite.client()) {
                Waiting.until(
                        "the log contains the reason",
                        Duration.ofSeconds(20),
                        () -> log(data).contains("signed by a CA in ANVIL_SHARED_CACHE_CA"));
                assertThat(log(data)).contains("Shared cache unavailable; using the metadata service instead");
                for (int i = 0; i < 20; i++) {
                    String key = "without-" + i;
                    client.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromString(key));
                    assertThat(client.getObjectAsBytes(b -> b.bucket(BUCKET).key(key))
                                    .asUtf8String())
                            .isEqualTo(key);
                }
                assertThat(redis.keys()).isZero();
            }
        }
    }

    private static Map<String, String> settings(int port, TestCertificate authority) {
        return Map.of(
                "ANVIL_SHARED_CACHE_URL",
                "rediss://127.0.0.1:" + port,
                "ANVIL_SHARED_CACHE_CA",
                authority.certificate().toString(),
                "ANVIL_SHARED_CACHE_FRESH",
                "3s");
    }

    private static String log(Path data) {
        try {
            return Files.readString(data.resolve("anvil.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
