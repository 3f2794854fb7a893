package dev.anvil.standalone.peer;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc.RegionCatalogueBlockingStub;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc.TenantCatalogueBlockingStub;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc.UserCatalogueBlockingStub;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates what an instance needs before it can be used: its region, a tenant, and a user with all permissions. Each
 * step creates only what is missing, so an interrupted start can be repeated, and several nodes can start at once with
 * the same databases.
 */
public final class InitialTenantCreator {
    private static final String TENANT = "default";
    private static final String USER = "admin";
    private static final int PAGE_SIZE = 1_000;

    private final RegionCatalogueBlockingStub regions;
    private final TenantCatalogueBlockingStub tenants;
    private final UserCatalogueBlockingStub users;

    public InitialTenantCreator(Channel metadata) {
        regions = RegionCatalogueGrpc.newBlockingStub(metadata);
        tenants = TenantCatalogueGrpc.newBlockingStub(metadata);
        users = UserCatalogueGrpc.newBlockingStub(metadata);
    }

    /**
     * The credentials of the user with all permissions.
     *
     * @param isNew whether this start has generated them
     */
    public record InitialAccessKey(String id, String secret, boolean isNew) {
        @Override
        public String toString() {
            return "AccessKey[" + id + "]";
        }
    }

    /** Creates what is missing and returns the access key of the user. */
    public InitialAccessKey run(RegionName region) {
        createRegionAndTenant(region);
        return findOrCreateAccessKey();
    }

    /**
     * Does the same, but returns empty if the user was deleted. It is not created again, because that would give back
     * permissions that an administrator has taken away.
     */
    public Optional<InitialAccessKey> runUnlessDeleted(RegionName region) {
        createRegionAndTenant(region);
        return findAccessKey().or(() -> superAdminExists() ? findAccessKey() : Optional.of(findOrCreateAccessKey()));
    }

    /** Returns whether the user exists and can administer everything. */
    public boolean isAdministrator(Instant now) {
        return findUser()
                .filter(user -> user.getEnabled() && user.getAdminRole() == AdminRole.ADMIN_ROLE_SUPER_ADMIN)
                .filter(user -> user.getExpiresMillis() == 0 || user.getExpiresMillis() > now.toEpochMilli())
                .isPresent();
    }

    /** @param overlap how long the former secret stays valid */
    public InitialAccessKey replaceSecret(Duration overlap) {
        UserWithSecret changed = overlap.isZero()
                ? users.resetSecret(ResetSecretRequest.newBuilder()
                        .setTenant(TENANT)
                        .setName(USER)
                        .build())
                : users.rotateSecret(RotateSecretRequest.newBuilder()
                        .setTenant(TENANT)
                        .setName(USER)
                        .setOverlapSeconds(Math.clamp(overlap.toSeconds(), 1, Integer.MAX_VALUE))
                        .build());
        return new InitialAccessKey(changed.getUser().getClientId(), changed.getClientSecret(), true);
    }

    /** Creates the user anew, so that none of its former keys and policies returns.  */
    public InitialAccessKey createAgain() {
        createTenant();
        try {
            var _ = find(() -> users.deleteUser(DeleteUserRequest.newBuilder()
                    .setTenant(TENANT)
                    .setName(USER)
                    .build()));
        } catch (StatusRuntimeException e) {
            if (!RefusalReasonTrailer.reasonOf(e).equals(RefusalReason.LAST_ADMIN.name())) {
                throw e;
            }
            // It cannot be deleted while no other administrator can sign in.
            InitialAccessKey key = replaceSecret(Duration.ZERO);
            var _ = users.updateUser(UpdateUserRequest.newBuilder()
                    .setTenant(TENANT)
                    .setName(USER)
                    .setEnabled(true)
                    .setExpiresMillis(0)
                    .build());
            return key;
        }
        return findOrCreateAccessKey();
    }

    private void createRegionAndTenant(RegionName region) {
        if (!regionExists(region)) {
            createIfMissing(() -> regions.createRegion(
                    CreateRegionRequest.newBuilder().setName(region.value()).build()));
        }
        createTenant();
    }

    private void createTenant() {
        if (!tenantExists()) {
            createIfMissing(() -> tenants.createTenant(CreateTenantRequest.newBuilder()
                    .setName(TENANT)
                    .setDisplayName(TENANT)
                    .build()));
        }
    }

    private InitialAccessKey findOrCreateAccessKey() {
        return findAccessKey()
                .or(this::createAccessKey)
                .or(this::findAccessKey)
                .orElseThrow(() -> new IllegalStateException(
                        "the user '" + USER + "' of tenant '" + TENANT + "' can neither be found nor created"));
    }

    /** There is none if the first start was interrupted, or if the tenant of the last one was deleted. */
    private boolean superAdminExists() {
        return users
                .listAdministrators(ListAdministratorsRequest.newBuilder()
                        .setLimit(PAGE_SIZE)
                        .build())
                .getUsersList()
                .stream()
                .anyMatch(user -> user.getEnabled() && user.getAdminRole() == AdminRole.ADMIN_ROLE_SUPER_ADMIN);
    }

    private boolean regionExists(RegionName region) {
        return regions.listRegions(ListRegionsRequest.getDefaultInstance()).getRegionsList().stream()
                .anyMatch(existing -> existing.getName().equals(region.value()));
    }

    private boolean tenantExists() {
        return find(() -> tenants.getTenant(
                        GetTenantRequest.newBuilder().setName(TENANT).build()))
                .isPresent();
    }

    public Optional<InitialAccessKey> findAccessKey() {
        return findUser()
                .map(found -> new InitialAccessKey(
                        found.getClientId(),
                        users.lookUpCredential(LookUpCredentialRequest.newBuilder()
                                        .setClientId(found.getClientId())
                                        .build())
                                .getClientSecret(),
                        false));
    }

    private Optional<User> findUser() {
        return find(() -> users.getUser(
                GetUserRequest.newBuilder().setTenant(TENANT).setName(USER).build()));
    }

    private Optional<InitialAccessKey> createAccessKey() {
        return createIfMissing(() -> users.createUser(CreateUserRequest.newBuilder()
                        .setTenant(TENANT)
                        .setName(USER)
                        .setAdminRole(AdminRole.ADMIN_ROLE_SUPER_ADMIN)
                        .addPolicies(Policy.newBuilder().setAction("*").setResource("*"))
                        .build()))
                .map(created -> new InitialAccessKey(created.getUser().getClientId(), created.getClientSecret(), true));
    }

    private static <A> Optional<A> find(Supplier<A> call) {
        try {
            return Optional.of(call.get());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns empty if another node has created it at the same time. */
    private static <A> Optional<A> createIfMissing(Supplier<A> call) {
        try {
            return Optional.of(call.get());
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (code == Status.Code.ABORTED || code == Status.Code.ALREADY_EXISTS) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
