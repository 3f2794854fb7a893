package dev.anvil.metadata.user;

import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a user to be created. Client id and secret are generated if they are not given.
 *
 * @param root whether the user is the root user of its tenant, which has all permissions in it
 */
public record NewUser(
        TenantName tenant,
        UserName name,
        AdminRole adminRole,
        List<ShortPolicy> policies,
        Optional<ClientId> clientId,
        Optional<ClientSecret> secret,
        @Nullable Instant expires,
        boolean root) {
    private static final int MAX_POLICIES = 500;

    /** Each request of a user needs all of its policies, and so does each page that lists the user. */
    private static final int MAX_RESOURCE_BYTES = 64 << 10;

    static final String POLICY_LIMITS = "a user has at most " + MAX_POLICIES
            + " policies, whose resources have at most " + MAX_RESOURCE_BYTES + " bytes together";

    public NewUser {
        policies = policies.stream().distinct().toList();
        if (!isWithinLimits(policies)) {
            throw new IllegalArgumentException(POLICY_LIMITS);
        }
    }

    static boolean isWithinLimits(List<ShortPolicy> policies) {
        return policies.size() <= MAX_POLICIES
                && policies.stream()
                                .mapToInt(policy -> policy.resource().getBytes(StandardCharsets.UTF_8).length)
                                .sum()
                        <= MAX_RESOURCE_BYTES;
    }
}
