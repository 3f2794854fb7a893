package dev.anvil.metadata.identity;

import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.model.AdminRole;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Embedded;

/**
 * A user, group or role.
 *
 * @param uniqueId the id in IAM, such as "AIDA" and 17 characters; of a root user, the id of its account
 * @param boundary the ARN of the permissions boundary, or null for none
 * @param user the properties that only users have
 * @param role the properties that only roles have
 */
public record Identity(
        @Id UUID identityId,
        UUID tenantId,
        IdentityKind kind,
        String uniqueId,
        String name,
        String path,
        Instant created,
        @Nullable String boundary,
        @Embedded.Nullable @Nullable User user,
        @Embedded.Nullable @Nullable Role role) {
    public static final String DEFAULT_PATH = "/";

    /**
     * The properties of a user.
     *
     * @param root whether this is the root user, which has all permissions in its account
     * @param expires the time at which all access keys of the user expire, or null for never
     */
    public record User(
            boolean root, AdminRole adminRole, @Nullable Instant expires) {}

    public record Role(String description, String trustPolicy, int maxSessionSeconds) {}

    public static Identity user(TenantDetails tenant, String path, String name, Instant created, User user) {
        return create(tenant, IdentityKind.USER, path, name, created, user, null);
    }

    public static Identity group(TenantDetails tenant, String path, String name, Instant created) {
        return create(tenant, IdentityKind.GROUP, path, name, created, null, null);
    }

    public static Identity role(TenantDetails tenant, String path, String name, Instant created, Role role) {
        return create(tenant, IdentityKind.ROLE, path, name, created, null, role);
    }

    private static Identity create(
            TenantDetails tenant,
            IdentityKind kind,
            String path,
            String name,
            Instant created,
            @Nullable User user,
            @Nullable Role role) {
        boolean root = user != null && user.root();
        return new Identity(
                UUID.randomUUID(),
                tenant.id().value(),
                kind,
                root ? tenant.accountId().value() : kind.newId(),
                name,
                path,
                created,
                null,
                user,
                role);
    }

    public boolean isRoot() {
        return user != null && user.root();
    }

    public String arn(AccountId account) {
        return isRoot() ? account.rootArn() : kind.arn(account, path, name);
    }
}
