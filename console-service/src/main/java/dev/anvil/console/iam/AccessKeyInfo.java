package dev.anvil.console.iam;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An access key of a user. The secret is known only when the key is created. */
public record AccessKeyInfo(
        String id,
        boolean active,
        Instant created,
        @Nullable Instant lastUsed) {}
