package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.TimingSensitive;
import dev.anvil.testkit.TooSlow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A suite whose gateway uses a shared cache in Redis. Redis is killed during the test. */
@TimingSensitive("a revoked user must be refused before its entry in the cache expires")
@RunsIn({Level.PROXIES, Level.LATENCY})
class SharedCacheIT {
    private static final String BUCKET = "shared";

    @TempDir
    static Path folder;

    @Test
    void revokedUserIsRefusedAtOnceAndRedisIsOptional() throws Exception {
        int port = FreePorts.one();
        RedisProcess redis = RedisProcess.start(port);
        // Longer than the time in which a revoked user must be refused. A gateway that is notified of a change does not
        // use Redis for it.
        Map<String, String> settings =
                Map.of("ANVIL_SHARED_CACHE_URL", "redis://127.0.0.1:" + port, "ANVIL_SHARED_CACHE_FRESH", "3s");
        try (Instance suite = Instance.up(folder.resolve("data"), settings);
                S3Client admin = suite.client()) {
            admin.createBucket(b -> b.bucket(BUCKET));
            admin.putObject(b -> b.bucket(BUCKET).key("a"), RequestBody.fromString("a"));
            awaitSharing(admin, redis);
            revoked(suite, "with-redis");
            new IdentityChecks(suite).changedPermissionsApplyToTheNextRequest();
            redis.close();
            for (int i = 0; i < 20; i++) {
                String key = "without-" + i;
                long began = System.nanoTime();
                admin.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromString(key));
                assertThat(admin.getObjectAsBytes(b -> b.bucket(BUCKET).key(key))
                                .asUtf8String())
                        .isEqualTo(key);
                Latency.assertAtMost(
                        "A put and a get", Duration.ofNanos(System.nanoTime() - began), Duration.ofSeconds(5));
            }
            revoked(suite, "without-redis");
            redis = RedisProcess.start(port);
            awaitSharing(admin, redis);
            revoked(suite, "with-redis-again");
        } finally {
            redis.close();
        }
    }

    /** Waits until values are shared again. Values that were just changed are not shared for some time. */
    private static void awaitSharing(S3Client client, RedisProcess redis) {
        Waiting.until("Redis contains entries", Duration.ofSeconds(20), () -> {
            client.headBucket(b -> b.bucket(BUCKET));
            return redis.keys() > 0;
        });
    }

    /** Checks that a user is refused within two seconds after it was disabled. */
    private static void revoked(Instance suite, String name) {
        String made = suite.anvil("user", "create", "--tenant", "default", "--name", name, "--policy", "*|*", "--json")
                .succeeded()
                .output();
        try (S3Client user = suite.client(suite.s3Endpoint(), JsonFields.keys(made), suite.region())) {
            assertThat(isServed(user)).isTrue();
            suite.anvil("user", "update", name, "--tenant", "default", "--disable")
                    .succeeded();
            long disabled = System.nanoTime();
            while (isServed(user)) {
                TooSlow.assertAtMost(
                        "The revocation", Duration.ofNanos(System.nanoTime() - disabled), Duration.ofSeconds(2));
            }
        }
    }

    private static boolean isServed(S3Client client) {
        try {
            return !client.getObjectAsBytes(b -> b.bucket(BUCKET).key("a"))
                    .asUtf8String()
                    .isEmpty();
        } catch (S3Exception e) {
            assertThat(e.awsErrorDetails().errorCode()).isEqualTo("InvalidAccessKeyId");
            return false;
        }
    }
}
