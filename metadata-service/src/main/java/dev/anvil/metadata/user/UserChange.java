package dev.anvil.metadata.user;

import dev.anvil.model.AdminRole;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of a user. Null leaves a property unchanged.
 *
 * @param expires the new expiry, or empty for never
 */
public record UserChange(
        @Nullable Boolean enabled,
        @Nullable AdminRole adminRole,
        @Nullable Optional<Instant> expires) {
    User applyTo(User user) {
        return new User(
                user.id(),
                user.tenant(),
                user.tenantName(),
                user.name(),
                user.clientId(),
                user.policies(),
                adminRole == null ? user.adminRole() : adminRole,
                user.created(),
                enabled == null ? user.enabled() : enabled,
                expires == null ? user.expires() : expires.orElse(null),
                user.retiringSecrets());
    }
}
