package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.model.AdminRole;
import dev.anvil.model.Author;
import dev.anvil.model.UserId;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.RequestPrincipal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The caller of a request. */
public sealed interface Caller {
    static Caller orAnonymous(@Nullable User signer) {
        return signer == null ? new Anonymous() : signer;
    }

    /** Returns the caller for the audit log. */
    String description();

    /** Returns the caller as the catalogue records it with each change of an object. */
    Author author();

    /** The request was not signed. */
    record Anonymous() implements Caller {
        @Override
        public String description() {
            return "anonymous";
        }

        @Override
        public Author author() {
            return Author.ANONYMOUS;
        }
    }

    /**
     * A user, the root user of an account, or a session of one of them or of a role. {@link AccessKeyResolver} creates
     * it.
     *
     * @param id identifies the user or role for limits
     * @param name the name of the user, or {@code ROLE/SESSION}
     * @param accessKeyId the access key that signed the request
     * @param arn the ARN of the user or session
     * @param userId the value of {@code aws:userid}
     * @param root whether this is the root user, which has all permissions in its account
     * @param principal the names by which policies of buckets and trust policies refer to the caller
     * @param session the session, if the credentials are temporary
     * @param secret the secret that authenticated the caller, if it is one of a permanent access key
     */
    record User(
            UserId id,
            String name,
            Tenant tenant,
            String accessKeyId,
            String arn,
            String userId,
            boolean root,
            EffectivePermissions permissions,
            RequestPrincipal principal,
            List<Tag> tags,
            @Nullable StsSession session,
            @Nullable SecretFingerprint secret)
            implements Caller {
        public User {
            tags = List.copyOf(tags);
        }

        User withSecret(SecretFingerprint other) {
            return new User(
                    id, name, tenant, accessKeyId, arn, userId, root, permissions, principal, tags, session, other);
        }

        /**
         * Returns the caller for the audit log. It includes the identity that started a session, because people choose
         * the names of their sessions.
         */
        @Override
        public String description() {
            return arn + startedBy();
        }

        /** A session counts for the key that started it, so that a stolen key cannot hide behind temporary ones. */
        @Override
        public Author author() {
            String key = accessKeyId;
            if (session != null) {
                StsSession.Parent parent = session.parent();
                key = parent == null ? session.startingKey() : parent.accessKeyId();
            }
            return new Author(tenant.accountId(), name, key);
        }

        /** Returns " started by" and an identity if this is the session of a role, otherwise an empty string. */
        public String startedBy() {
            return session == null || session.startedBy().isEmpty() ? "" : " started by " + session.startedBy();
        }

        public boolean isSuperAdmin(CredentialLookup credentials) {
            AdminRole role = session == null
                    ? credentials.find(accessKeyId).map(Credential::adminRole).orElse(AdminRole.NONE)
                    : session.adminRole();
            return role == AdminRole.SUPER_ADMIN;
        }
    }
}
