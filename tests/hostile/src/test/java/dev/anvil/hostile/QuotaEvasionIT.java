package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.client.AppAdminRole;
import dev.anvil.client.AppCredentials;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.history.HistoryServiceClient;
import dev.anvil.model.AppPolicy;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Suite;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** A tenant with a quota of 100 KiB tries to make the store keep more. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class QuotaEvasionIT {
    private static final AtomicInteger TENANTS = new AtomicInteger();
    private static final int NEARLY_THE_QUOTA = 90 << 10;

    /** Of the tenant and of its bucket. */
    private final String name = "greedy-" + TENANTS.incrementAndGet();

    private GatewayConnection server;
    private HistoryServiceClient history;
    private S3Client s3;

    @BeforeEach
    void createTenant(Instance up) {
        server = ConnectionOptions.to(up.data()).open();
        var _ = server.administration().createTenant(name, "", "", null);
        up.anvil(
                        "admin",
                        "tenants",
                        "update",
                        "--name",
                        name,
                        "--quota-bytes",
                        "100KiB",
                        "--max-lock",
                        "2d",
                        "--max-history",
                        "2d")
                .succeeded();
        AppCredentials app = server.administration()
                .createApp(name, "app", AppAdminRole.NONE, List.of(AppPolicy.parse("*|*")), Optional.empty(), false);
        history = server.withCredentials(app.clientId(), app.clientSecret(), "").history();
        s3 = up.client(up.s3Endpoint(), new Suite.Keys(app.clientId(), app.clientSecret()), up.region());
        s3.createBucket(create -> create.bucket(name));
    }

    @AfterEach
    void close() {
        s3.close();
        server.close();
    }

    @Test
    void contentOfASnapshotCountsAfterItsDeletion() {
        put("first", NEARLY_THE_QUOTA);
        var _ = history.createSnapshot(name, "kept", null);
        s3.deleteObject(delete -> delete.bucket(name).key("first"));

        assertThatThrownBy(() -> put("second", NEARLY_THE_QUOTA)).hasMessageContaining("quota");
        await().untilAsserted(() -> assertThatThrownBy(() -> put("second", NEARLY_THE_QUOTA))
                .hasMessageContaining("Snapshots and branches use " + NEARLY_THE_QUOTA));
    }

    @Test
    void emptyObjectsCount() {
        AtomicInteger keys = new AtomicInteger();

        await().untilAsserted(() -> assertThatThrownBy(() -> put(keys.incrementAndGet() + "k".repeat(1_000), 0))
                .hasMessageContaining("quota"));
    }

    @Test
    void locksAndHistoryEndAtTheLimitsOfTheOperator() {
        Duration year = Duration.ofDays(365);

        assertThatThrownBy(
                        () -> history.createSnapshot(name, "kept", Instant.now().plus(year)))
                .hasMessageContaining("tenant");
        assertThatThrownBy(() -> history.setRetention(name, year)).hasMessageContaining("tenant");
        assertThat(history.snapshots(name)).isEmpty();
    }

    private void put(String key, int bytes) {
        s3.putObject(put -> put.bucket(name).key(key), RequestBody.fromBytes(new byte[bytes]));
    }
}
