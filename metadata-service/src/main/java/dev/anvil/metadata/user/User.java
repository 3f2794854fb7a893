package dev.anvil.metadata.user;

import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A person or a program that acts for a tenant. {@code clientId} is the oldest of its access keys.
 *
 * @param expires when its credentials expire, or null for never
 * @param retiringSecrets the number of older secrets that are still accepted
 */
public record User(
        UserId id,
        TenantId tenant,
        TenantName tenantName,
        UserName name,
        ClientId clientId,
        List<ShortPolicy> policies,
        AdminRole adminRole,
        Instant created,
        boolean enabled,
        @Nullable Instant expires,
        int retiringSecrets) {
    public User {
        policies = List.copyOf(policies);
    }
}
