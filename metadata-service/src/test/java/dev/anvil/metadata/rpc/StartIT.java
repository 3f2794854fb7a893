package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.ListEncryptionKeysRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.KeyRingGrpc;
import dev.anvil.metadata.v1.LookUpObjectRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Failures that prevent the start, and their messages. */
@RunsIn(Level.CI)
class StartIT {
    private final TestPostgres global = TestPostgres.migrated(Schema.GLOBAL);
    private final TestPostgres regional = TestPostgres.migrated(Schema.REGIONAL);

    @Test
    void refusesToStartWithAnotherKey() {
        RunningService.start(global, regional).close();
        InvalidSettingException refused = refusal(Map.of("anvil.secret-encryption-key", "fedcba9876543210".repeat(4)));
        assertThat(refused)
                .hasMessageContaining("ANVIL_SECRET_ENCRYPTION_KEY is a different key")
                .hasMessageContaining("was first started")
                .hasMessageNotContaining("fedcba98");
        RunningService.start(global, regional).close();
    }

    @Test
    void acceptsASecondClusterSecret() {
        Map<String, String> settings = Map.of(
                "anvil.cluster-secret",
                "the next secret of the cluster",
                "anvil.cluster-secret-also-accepted",
                "the secret of a test cluster");
        try (RunningService service = RunningService.start(global.url(), regional.url(), settings)) {
            assertThat(KeyRingGrpc.newBlockingStub(service.channel())
                            .listEncryptionKeys(ListEncryptionKeysRequest.getDefaultInstance())
                            .getKeysList())
                    .hasSize(1);
        }
    }

    @Test
    void requiresAnEncryptionKey() {
        assertThat(refusal(Map.of("anvil.secret-encryption-key", "")))
                .hasMessageContaining("ANVIL_SECRET_ENCRYPTION_KEY is not set");
    }

    @Test
    void requiresADatabase() {
        assertThat(refusal(Map.of("anvil.database.global-url", "", "anvil.database.regional-url", "")))
                .hasMessageContaining("GLOBAL_DATABASE_URL")
                .hasMessageContaining("REGIONAL_DATABASE_URL");
    }

    @Test
    void refusesTheSameDatabaseForBothCatalogues() {
        assertThat(refusal(Map.of("anvil.database.regional-url", global.url())))
                .hasMessageContaining("REGIONAL_DATABASE_URL is identical to GLOBAL_DATABASE_URL");
    }

    @Test
    void requiresARegion() {
        assertThat(refusal(Map.of("anvil.own-region", "Not A Region")))
                .hasMessageContaining("REGION is 'Not A Region'");
    }

    @Test
    void startWaitsForAnUnavailableDatabase() throws Exception {
        try (DatabaseRelay late = new DatabaseRelay(global.url())) {
            late.interrupt();
            CompletableFuture<RunningService> start =
                    CompletableFuture.supplyAsync(() -> RunningService.start(late.url(), regional.url(), Map.of()));
            await("the start goes on trying").until(() -> late.refused() > 3);
            assertThat(start).isNotDone();
            late.restore();
            start.get(1, TimeUnit.MINUTES).close();
        }
    }

    @Test
    void missingDatabaseIsReportedWithoutItsPassword() {
        String unknown = global.url().replaceFirst("[^/]+$", "missing").replaceFirst(":[^:@/]+@", ":hidden-word@");
        assertThat(refusal(Map.of("anvil.database.global-url", unknown)))
                .hasMessageContaining("GLOBAL_DATABASE_URL")
                .hasMessageContaining("missing")
                .hasMessageNotContaining("hidden-word");
    }

    @Test
    void startsWithTheGlobalDatabaseOnly() {
        try (RunningService onlyGlobal = RunningService.start(global.url(), "", Map.of())) {
            assertThat(RegionCatalogueGrpc.newBlockingStub(onlyGlobal.channel())
                            .listRegions(ListRegionsRequest.getDefaultInstance())
                            .getRegionsCount())
                    .isOne();
        }
    }

    @Test
    void startsWithTheRegionalDatabaseOnly() {
        try (RunningService onlyRegional = RunningService.start("", regional.url(), Map.of())) {
            assertRefused(
                    RefusalReason.NO_SUCH_KEY,
                    () -> ObjectCatalogueGrpc.newBlockingStub(onlyRegional.channel())
                            .lookUpObject(LookUpObjectRequest.newBuilder()
                                    .setBucketId(ByteString.copyFrom(new byte[16]))
                                    .setKey("key")
                                    .build()));
        }
    }

    private InvalidSettingException refusal(Map<String, String> settings) {
        Throwable failure = catchThrowable(() ->
                RunningService.start(global.url(), regional.url(), settings).close());
        while (failure != null && !(failure instanceof InvalidSettingException)) {
            failure = failure.getCause();
        }
        if (failure instanceof InvalidSettingException refused) {
            return refused;
        }
        throw new AssertionError("the start was not refused");
    }
}
