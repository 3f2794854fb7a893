package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.Map;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class FirstAdminCreatorIT {
    private final TestPostgres global = TestPostgres.empty();
    private final TestPostgres regional = TestPostgres.empty();

    @Test
    void firstAdministratorIsCreatedOnce() {
        for (int start = 0; start < 2; start++) {
            Map<String, String> admin =
                    Map.of("anvil.admin.client-id", "FIRSTADMIN", "anvil.admin.client-secret", "a-secret-" + start);
            try (RunningService service = RunningService.start(global.url(), regional.url(), admin)) {
                Credential credential = UserCatalogueGrpc.newBlockingStub(service.channel())
                        .lookUpCredential(LookUpCredentialRequest.newBuilder()
                                .setClientId("FIRSTADMIN")
                                .build());
                assertThat(credential.getUser().getAdminRole()).isEqualTo(AdminRole.ADMIN_ROLE_SUPER_ADMIN);
                assertThat(credential.getUser().getTenantName()).isEqualTo("default");
                assertThat(credential.getClientSecret()).isEqualTo("a-secret-0");
            }
        }
    }

    @Test
    void incompleteCredentialsAreRefused() {
        assertThatThrownBy(() -> RunningService.start(
                                global.url(), regional.url(), Map.of("anvil.admin.client-id", "FIRSTADMIN"))
                        .close())
                .hasStackTraceContaining("ANVIL_ADMIN_CLIENT_SECRET is not set");
    }
}
