package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.ListUsersRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.runtime.failure.RefusalReason;
import org.junit.jupiter.api.Test;

class TenancyIT {
    private final RunningService service = RunningService.shared();
    private final TenantCatalogueGrpc.TenantCatalogueBlockingStub tenants =
            TenantCatalogueGrpc.newBlockingStub(service.channel());
    private final UserCatalogueGrpc.UserCatalogueBlockingStub users =
            UserCatalogueGrpc.newBlockingStub(service.channel());
    private final String tenant = RunningService.fresh("tenant");

    @Test
    void tenantHasACanonicalId() {
        Tenant made = tenants.createTenant(CreateTenantRequest.newBuilder()
                .setName(tenant)
                .setEmail("ops@example.com")
                .build());
        assertThat(made.getCanonicalId()).matches("[0-9a-f]{64}");
        assertThat(made.getDisplayName()).isEqualTo(tenant);
        assertThat(made.getCreatedMillis()).isPositive();
    }

    @Test
    void tenantIsCreatedOnce() {
        createTenant();
        assertRefused(RefusalReason.ALREADY_EXISTS, this::createTenant);
    }

    @Test
    void tenantsAreListedInPages() {
        String prefix = RunningService.fresh("zz-page");
        for (String end : new String[] {"a", "b", "c"}) {
            tenants.createTenant(
                    CreateTenantRequest.newBuilder().setName(prefix + end).build());
        }
        ListTenantsResponse first = tenants.listTenants(
                ListTenantsRequest.newBuilder().setAfter(prefix).setLimit(2).build());
        assertThat(first.getTenantsList()).extracting(Tenant::getName).containsExactly(prefix + "a", prefix + "b");
        assertThat(first.getMore()).isTrue();
        ListTenantsResponse second = tenants.listTenants(ListTenantsRequest.newBuilder()
                .setAfter(prefix + "b")
                .setLimit(1)
                .build());
        assertThat(second.getTenantsList()).extracting(Tenant::getName).containsExactly(prefix + "c");
    }

    @Test
    void gatewaysLookUpTheSecretOfAUser() {
        createTenant();
        UserWithSecret made = createUser("uploader", "object:write", "photos/*");
        assertThat(made.getUser().getClientId()).matches("[A-Z0-9]{20}");
        assertThat(made.getClientSecret()).matches("[A-Za-z0-9]{40}");

        Credential credential = lookUp(made.getUser().getClientId());
        assertThat(credential.getClientSecret()).isEqualTo(made.getClientSecret());
        assertThat(credential.getUser()).isEqualTo(made.getUser());
        assertThat(credential.getUser().getAdminRole()).isEqualTo(AdminRole.ADMIN_ROLE_SUPER_ADMIN);
        assertThat(credential.getUser().getEnabled()).isTrue();
        assertThat(credential.getUser().getPoliciesList()).containsExactly(policy("object:write", "photos/*"));
        assertThat(credential.getTenant().getName()).isEqualTo(tenant);
    }

    @Test
    void acceptsGivenClientIdAndSecret() {
        createTenant();
        String clientId = "CHOSEN" + RunningService.fresh("ID");
        UserWithSecret made = users.createUser(CreateUserRequest.newBuilder()
                .setTenant(tenant)
                .setName("chosen")
                .setClientId(clientId)
                .setClientSecret("a-secret-of-ones-own/+=")
                .build());
        assertThat(made.getUser().getClientId()).isEqualTo(clientId);
        assertThat(lookUp(clientId).getClientSecret()).isEqualTo("a-secret-of-ones-own/+=");
        assertRefused(
                RefusalReason.ALREADY_EXISTS,
                () -> users.createUser(CreateUserRequest.newBuilder()
                        .setTenant(tenant)
                        .setName("another")
                        .setClientId(clientId)
                        .build()));
    }

    @Test
    void userIsCreatedOnce() {
        createTenant();
        createUser("once", "*", "*");
        assertRefused(RefusalReason.ALREADY_EXISTS, () -> createUser("once", "*", "*"));
    }

    @Test
    void userNeedsAnExistingTenant() {
        assertRefused(RefusalReason.NOT_FOUND, () -> createUser("homeless", "*", "*"));
    }

    @Test
    void refusesInvalidPolicies() {
        createTenant();
        assertRefused(RefusalReason.INVALID_ARGUMENT, () -> createUser("a", "object:raed", "*"));
        assertRefused(RefusalReason.INVALID_ARGUMENT, () -> createUser("a", "object:read", "photos/*/a"));
        assertRefused(RefusalReason.INVALID_ARGUMENT, () -> createUser("a", "object:read", "Photos"));
    }

    @Test
    void resetInvalidatesTheOldSecret() {
        createTenant();
        UserWithSecret before = createUser("rotating", "*", "*");
        UserWithSecret after = users.resetSecret(ResetSecretRequest.newBuilder()
                .setTenant(tenant)
                .setName("rotating")
                .build());
        assertThat(after.getUser()).isEqualTo(before.getUser());
        assertThat(after.getClientSecret()).isNotEqualTo(before.getClientSecret());
        assertThat(lookUp(before.getUser().getClientId()).getClientSecret()).isEqualTo(after.getClientSecret());
    }

    @Test
    void grantingAndRevokingPoliciesIsIdempotent() {
        createTenant();
        createUser("reader", "object:read", "photos");
        PolicyRequest request = PolicyRequest.newBuilder()
                .setTenant(tenant)
                .setUser("reader")
                .setPolicy(policy("bucket:list", "*"))
                .build();
        users.grantPolicy(request);
        User granted = users.grantPolicy(request);
        assertThat(granted.getPoliciesList())
                .containsExactlyInAnyOrder(policy("object:read", "photos"), policy("bucket:list", "*"));
        users.revokePolicy(request);
        User revoked = users.revokePolicy(request);
        assertThat(revoked.getPoliciesList()).containsExactly(policy("object:read", "photos"));
    }

    @Test
    void deletesAUser() {
        createTenant();
        // The last administrator cannot be deleted.
        createUser("stays", "*", "*");
        String clientId = createUser("gone", "*", "*").getUser().getClientId();
        DeleteUserRequest request =
                DeleteUserRequest.newBuilder().setTenant(tenant).setName("gone").build();
        users.deleteUser(request);
        assertRefused(RefusalReason.NOT_FOUND, () -> lookUp(clientId));
        assertRefused(RefusalReason.NOT_FOUND, () -> users.deleteUser(request));
    }

    @Test
    void deletingATenantDeletesItsUsers() {
        createTenant();
        String clientId = users.createUser(CreateUserRequest.newBuilder()
                        .setTenant(tenant)
                        .setName("goes-too")
                        .build())
                .getUser()
                .getClientId();
        tenants.deleteTenant(DeleteTenantRequest.newBuilder().setName(tenant).build());
        assertRefused(RefusalReason.NOT_FOUND, () -> lookUp(clientId));
        assertRefused(
                RefusalReason.NOT_FOUND,
                () -> users.listUsers(
                        ListUsersRequest.newBuilder().setTenant(tenant).build()));
    }

    @Test
    void listsUsersOfTheTenantOnly() {
        createTenant();
        createUser("mine", "*", "*");
        String other = RunningService.fresh("other");
        tenants.createTenant(CreateTenantRequest.newBuilder().setName(other).build());
        assertThat(users.listUsers(
                                ListUsersRequest.newBuilder().setTenant(other).build())
                        .getUsersList())
                .isEmpty();
        assertThat(users.listUsers(
                                ListUsersRequest.newBuilder().setTenant(tenant).build())
                        .getUsersList())
                .extracting(User::getName)
                .containsExactly("mine");
    }

    @Test
    void invalidClientIdIsUnknown() {
        assertRefused(RefusalReason.NOT_FOUND, () -> lookUp("no such\0thing"));
    }

    private Tenant createTenant() {
        return tenants.createTenant(
                CreateTenantRequest.newBuilder().setName(tenant).build());
    }

    private UserWithSecret createUser(String name, String action, String resource) {
        return users.createUser(CreateUserRequest.newBuilder()
                .setTenant(tenant)
                .setName(name)
                .setAdminRole(AdminRole.ADMIN_ROLE_SUPER_ADMIN)
                .addPolicies(policy(action, resource))
                .build());
    }

    private Credential lookUp(String clientId) {
        return users.lookUpCredential(
                LookUpCredentialRequest.newBuilder().setClientId(clientId).build());
    }

    private static Policy policy(String action, String resource) {
        return Policy.newBuilder().setAction(action).setResource(resource).build();
    }
}
