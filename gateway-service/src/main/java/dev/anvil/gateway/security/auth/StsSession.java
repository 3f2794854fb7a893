package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.AdminRole;
import dev.anvil.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A session with temporary credentials. Its token contains all of it, so that any gateway can verify it. Must not be
 * logged, because it contains the secret.
 *
 * @param accessKeyId "ASIA" and 16 characters
 * @param parent the access key that requested the session, or null for sessions of roles
 * @param roleId the role, or null for sessions of users
 * @param name the name of a role's session, or empty
 * @param policies JSON policies that limit the session; if there are several, one of them must allow an action
 * @param tags the tags of the session, in addition to those of the role
 * @param transitiveTags the keys of tags that sessions of further roles inherit
 * @param startedBy the user or the person at an identity provider that started the session of a role, also through
 * sessions of other roles; otherwise empty
 * @param startingKey the permanent access key with which that user started it; otherwise empty
 * @param sourceIdentity the person or program behind the session, which sessions of further roles inherit
 * @param provider the identity provider whose token started the session, or empty
 * @param claims the values of that token for conditions, such as {@code example.org:sub}
 * @param adminRole what the session may administer in the installation
 */
public record StsSession(
        String accessKeyId,
        String secret,
        Instant issued,
        Instant expires,
        @Nullable Parent parent,
        @Nullable String roleId,
        String name,
        List<String> policies,
        List<Tag> tags,
        List<String> transitiveTags,
        String startedBy,
        String startingKey,
        String sourceIdentity,
        String provider,
        List<Tag> claims,
        AdminRole adminRole) {
    /**
     * A permanent access key.
     *
     * @param user the id of its user, because another user can get the same access key id after a deletion
     * @param secret the secret that requested the session
     */
    public record Parent(String accessKeyId, String user, SecretFingerprint secret) {
        public static Parent of(String accessKeyId, UserId user, SecretFingerprint secret) {
            return new Parent(accessKeyId, user.toString(), secret);
        }
    }

    public StsSession {
        // Tokens do not contain empty values.
        name = Objects.requireNonNullElse(name, "");
        policies = List.copyOf(Objects.requireNonNullElse(policies, List.of()));
        tags = List.copyOf(Objects.requireNonNullElse(tags, List.of()));
        transitiveTags = List.copyOf(Objects.requireNonNullElse(transitiveTags, List.of()));
        startedBy = Objects.requireNonNullElse(startedBy, "");
        startingKey = Objects.requireNonNullElse(startingKey, "");
        sourceIdentity = Objects.requireNonNullElse(sourceIdentity, "");
        provider = Objects.requireNonNullElse(provider, "");
        claims = List.copyOf(Objects.requireNonNullElse(claims, List.of()));
        adminRole = Objects.requireNonNullElse(adminRole, AdminRole.NONE);
    }

    /** Returns a session with the permissions of a permanent access key, within the policies if there are any. */
    public static StsSession ofAccessKey(
            Caller.User caller,
            String accessKeyId,
            String secret,
            Instant issued,
            Instant expires,
            List<String> policies) {
        return new StsSession(
                accessKeyId,
                secret,
                issued,
                expires,
                Parent.of(caller.accessKeyId(), caller.id(), Objects.requireNonNull(caller.secret())),
                null,
                "",
                policies,
                List.of(),
                List.of(),
                "",
                "",
                "",
                "",
                List.of(),
                AdminRole.NONE);
    }

    @Override
    public String toString() {
        return "StsSession[" + accessKeyId + "]";
    }
}
