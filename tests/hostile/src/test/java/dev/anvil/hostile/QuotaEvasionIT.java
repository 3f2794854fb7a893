package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.ShortPolicy;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Suite;
import java.time.Duration;
import java.time.Instant;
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
    private HistoryServiceBlockingStub history;
    private S3Client s3;

    @BeforeEach
    void createTenant(Instance up) {
        server = ConnectionOptions.to(up.data()).open();
        var _ = server.administration()
                .tenants()
                .createTenant(CreateTenantRequest.newBuilder().setName(name).build());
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
                        "--yes",
                        "--max-history",
                        "2d")
                .succeeded();
        UserWithSecret user = server.administration()
                .users()
                .createUser(CreateUserRequest.newBuilder()
                        .setTenant(name)
                        .setName("app")
                        .setAdminRole(AdminRole.ADMIN_ROLE_NONE)
                        .addPolicies(ShortPolicies.message(ShortPolicy.parse("*|*")))
                        .build());
        history = server.withCredentials(user.getUser().getClientId(), user.getClientSecret(), "")
                .history();
        s3 = up.client(
                up.s3Endpoint(), new Suite.Keys(user.getUser().getClientId(), user.getClientSecret()), up.region());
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
        var _ = history.createSnapshot(CreateSnapshotRequest.newBuilder()
                .setBucket(name)
                .setName("kept")
                .build());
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

        assertThatThrownBy(() -> history.createSnapshot(CreateSnapshotRequest.newBuilder()
                        .setBucket(name)
                        .setName("kept")
                        .setLockedUntil(MessageTimes.message(Instant.now().plus(year)))
                        .build()))
                .hasMessageContaining("tenant");
        assertThatThrownBy(() -> history.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(name)
                        .setRetention(MessageTimes.message(year))
                        .build()))
                .hasMessageContaining("tenant");
        assertThat(history.listSnapshots(ListSnapshotsRequest.newBuilder()
                                .setBucket(name)
                                .build())
                        .getSnapshotsList())
                .isEmpty();
    }

    private void put(String key, int bytes) {
        s3.putObject(put -> put.bucket(name).key(key), RequestBody.fromBytes(new byte[bytes]));
    }
}
