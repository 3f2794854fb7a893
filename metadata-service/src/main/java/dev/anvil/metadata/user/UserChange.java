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
        @Nullable Optional<Instant> expires) {}
