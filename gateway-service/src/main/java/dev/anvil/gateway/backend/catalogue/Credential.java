package dev.anvil.gateway.backend.catalogue;

import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user with the data to verify its signatures and to authorize it. Must not be logged, because it contains the
 * secret.
 *
 * @param grants the short forms of those of its policies that were given in this form; they decide only what the user
 * may pass on with {@code policy:grant}
 * @param policy a JSON policy that limits this access key, in addition to the permissions of its user; null for none
 */
public record Credential(
        UserId user,
        String userName,
        String clientId,
        String clientSecret,
        Tenant tenant,
        List<ShortPolicy> grants,
        AdminRole adminRole,
        boolean enabled,
        @Nullable Instant expires,
        List<RetiringSecret> retiring,
        IamUser iamUser,
        @Nullable String policy) {
    /** An older secret and the time until which it is accepted. */
    public record RetiringSecret(String clientSecret, Instant retires) {
        @Override
        public String toString() {
            return "RetiringSecret[hidden]";
        }
    }

    public Credential {
        grants = List.copyOf(grants);
        retiring = List.copyOf(retiring);
    }

    /** Returns the credential without secrets that have expired, or empty if the user has expired. */
    public Optional<Credential> asOf(Instant now) {
        if (!enabled || (expires != null && !now.isBefore(expires))) {
            return Optional.empty();
        }
        if (retiring.isEmpty()) {
            return Optional.of(this);
        }
        List<RetiringSecret> valid = retiring.stream()
                .filter(secret -> now.isBefore(secret.retires()))
                .toList();
        return Optional.of(
                valid.size() == retiring.size()
                        ? this
                        : new Credential(
                                user,
                                userName,
                                clientId,
                                clientSecret,
                                tenant,
                                grants,
                                adminRole,
                                true,
                                expires,
                                valid,
                                iamUser,
                                policy));
    }

    /** Returns all accepted secrets, newest first. */
    public List<String> secrets() {
        if (retiring.isEmpty()) {
            return List.of(clientSecret);
        }
        return Stream.concat(Stream.of(clientSecret), retiring.stream().map(RetiringSecret::clientSecret))
                .toList();
    }

    @Override
    public String toString() {
        return "Credential[" + clientId + " of " + tenant.name() + "]";
    }
}
