package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Action;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.grpc.MemoryApi;
import dev.anvil.model.AdminRole;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IdentityImporterTest {
    private final MemoryApi api = new MemoryApi();

    @AfterEach
    void stop() {
        api.close();
    }

    private void importIdentity(AdminRole role, String action, Map<String, String> parameters) {
        api.credentials.put("KEY", MemoryGateway.credential("default", "KEY", role));
        var _ = IamAdminGrpc.newBlockingStub(api.channelOf("KEY"))
                .importIdentity(ImportIdentityRequest.newBuilder()
                        .setTenant("acme")
                        .setAction(action)
                        .putAllParameters(parameters)
                        .build());
    }

    @Test
    void administratorsCreateUsersInAnyTenant() {
        importIdentity(AdminRole.SUPER_ADMIN, "CreateUser", Map.of("UserName", "web"));
        assertThat(api.identities.actions)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("userId")
                .containsExactly(new Action(
                        MemoryApi.TENANT, "CreateUser", Map.of("UserName", "web"), "", "default/default-app (KEY)"));
        assertThat(api.identities.actions.getFirst().userId())
                .as("the administrator, who may change other administrators")
                .isNotEmpty();
    }

    @Test
    void othersAreRefused() {
        for (AdminRole role : List.of(AdminRole.NONE, AdminRole.READ_ONLY_VIEWER)) {
            assertThatThrownBy(() -> importIdentity(role, "ImportAccessKey", Map.of("UserName", "web")))
                    .hasMessageContaining("PERMISSION_DENIED");
        }
        assertThat(api.identities.actions).isEmpty();
    }

    @Test
    void otherActionsAndInvalidPoliciesAreRefused() {
        assertThatThrownBy(() -> importIdentity(AdminRole.SUPER_ADMIN, "DeleteUser", Map.of("UserName", "web")))
                .hasMessageContaining("the action must be one of");
        assertThatThrownBy(() -> importIdentity(
                        AdminRole.SUPER_ADMIN, "CreatePolicy", Map.of("PolicyName", "p", "PolicyDocument", "{}")))
                .hasMessageContaining("Statement");
        assertThat(api.identities.actions).isEmpty();
    }

    @Test
    void onlyCopiedUsersAreUsedAgain() {
        api.identities.exists = true;
        Map<String, String> copied = Map.of("UserName", "web", "Path", "/minio/");
        importIdentity(AdminRole.SUPER_ADMIN, "CreateUser", copied);
        importIdentity(AdminRole.SUPER_ADMIN, "AddUserToGroup", Map.of("UserName", "web", "GroupName", "staff"));
        for (Map<String, String> other :
                List.of(Map.of("UserName", "web"), Map.of("UserName", "Web", "Path", "/minio/"))) {
            assertThatThrownBy(() -> importIdentity(AdminRole.SUPER_ADMIN, "CreateUser", other))
                    .hasMessageContaining("exists");
        }
    }
}
