package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.model.IamErrorCode;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * What MinIO's administration API can do and that of IAM cannot. Clients of IAM cannot call these actions; the gateway
 * calls them for administrators of the installation.
 */
@GlobalComponent
final class MinioAdminActions implements IamActionFamily {
    private static final int MAX_TEXT = 256;

    private final IdentityActionSupport identities;
    private final AccessKeyStore keys;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;

    MinioAdminActions(
            IdentityActionSupport identities,
            AccessKeyStore keys,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            InstantSource clock) {
        this.identities = identities;
        this.keys = keys;
        this.jdbc = jdbc;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("ImportAccessKey", this::importKey),
                entry("ListAccountAccessKeys", this::listKeys),
                entry("SetUserStatus", (call, _) -> setStatus(call)),
                entry("RemoveUser", (call, _) -> remove(call)));
    }

    /**
     * Creates an access key whose id and secret the client may choose, or changes an existing one of the same user.
     * Omitted parameters do not change, and empty ones remove a limit.
     */
    private void importKey(IamCall call, IamXmlWriter result) {
        Identity user = identities.lockForChange(call);
        String id = call.has("AccessKeyId")
                ? call.name("AccessKeyId")
                : ClientId.create().value();
        Optional<UUID> owner = jdbc.sql("select user_id from access_key where access_key_id = ?")
                .param(id)
                .query(UUID.class)
                .optional();
        if (owner.isPresent() && !owner.get().equals(user.identityId())) {
            throw invalid("The access key id " + id + " belongs to a different user.");
        }
        result.text("AccessKeyId", id);
        if (call.has("SecretAccessKey")) {
            storeSecret(user, id, call.secret("SecretAccessKey"), owner.isEmpty());
        } else if (owner.isEmpty()) {
            String secret = ClientSecret.create().value();
            storeSecret(user, id, secret, true);
            result.text("SecretAccessKey", secret);
        }
        if (call.has("Status")) {
            jdbc.sql("update access_key set disabled_with_user = false, enabled = ? where access_key_id = ?")
                    .params(AccessKeyActions.isActive(call), id)
                    .update();
        }
        setLimit(call, id, "PolicyDocument", "policy", IamQuota.POLICY_SIZE.limit());
        setLimit(call, id, "Label", "label", MAX_TEXT);
        setLimit(call, id, "Description", "description", MAX_TEXT);
        setExpiry(call, id);
        finishChange(user);
    }

    private void storeSecret(Identity user, String id, String secret, boolean isNew) {
        try {
            if (isNew) {
                keys.insert(user.identityId(), new ClientId(id), new ClientSecret(secret), clock.instant());
            } else {
                keys.replace(new ClientId(id), new ClientSecret(secret));
            }
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private void setLimit(IamCall call, String key, String parameter, String column, int maxLength) {
        Optional<String> value = call.optional(parameter);
        if (value.isPresent()) {
            if (value.get().length() > maxLength || value.get().indexOf('\0') >= 0) {
                throw invalid("The parameter " + parameter + " must have at most " + maxLength
                        + " characters, and no null character");
            }
            jdbc.sql("update access_key set " + column + " = nullif(?, '') where access_key_id = ?")
                    .params(value.get(), key)
                    .update();
        }
    }

    private void setExpiry(IamCall call, String key) {
        Optional<String> expires = call.optional("Expires");
        if (expires.isPresent()) {
            try {
                jdbc.sql("update access_key set valid_until = :time::timestamptz where access_key_id = :key")
                        .param("time", expires.get().isEmpty() ? null : Timestamp.from(Instant.parse(expires.get())))
                        .param("key", key)
                        .update();
            } catch (DateTimeParseException e) {
                throw invalid(String.valueOf(e.getMessage()));
            }
        }
    }

    private record MinioAccessKeyRow(
            String name,
            String id,
            boolean enabled,
            Instant created,
            @Nullable Instant expires,
            @Nullable String label,
            @Nullable String description,
            @Nullable String policy) {}

    /** Lists the access keys of all users, of one user, or only one key. Only the latter includes its policy. */
    private void listKeys(IamCall call, IamXmlWriter result) {
        String id = call.optional("AccessKeyId").orElse("");
        IamPageRequest page = call.page();
        page.write(
                result,
                "AccessKeys",
                jdbc.sql("""
                    select name, access_key_id as id, enabled, access_key.created, valid_until as expires, label,
                        access_key.description, case when :key = '' then left(policy, 0) else policy end as policy
                    from access_key join identity on identity_id = user_id
                    where tenant_id = :tenant and access_key_id > :after
                        and (:user = '' or upper(name) = upper(:user)) and (:key = '' or access_key_id = :key)
                    order by access_key_id limit :limit\
                    """)
                        .param("tenant", call.tenant())
                        .param("after", page.after())
                        .param("user", call.optional("UserName").orElse(""))
                        .param("key", id)
                        .param("limit", page.rows())
                        .query(MinioAccessKeyRow.class)
                        .list(),
                MinioAccessKeyRow::id,
                (item, key) -> write(item, key, !id.isEmpty()));
    }

    private static void write(IamXmlWriter item, MinioAccessKeyRow key, boolean withPolicy) {
        item.text("UserName", key.name())
                .text("AccessKeyId", key.id())
                .text("Status", key.enabled() ? "Active" : "Inactive")
                .time("CreateDate", key.created())
                .text("HasPolicy", key.policy() != null);
        if (key.expires() != null) {
            item.time("Expires", key.expires());
        }
        if (key.label() != null) {
            item.text("Label", key.label());
        }
        if (key.description() != null) {
            item.text("Description", key.description());
        }
        if (withPolicy && key.policy() != null) {
            item.document("PolicyDocument", key.policy());
        }
    }

    /** Disables all access keys of a user, or enables those that were disabled in this way and its main one. */
    private void setStatus(IamCall call) {
        Identity user = identities.lockForChange(call);
        keys.setUserEnabled(user.identityId(), user.name(), AccessKeyActions.isActive(call));
        finishChange(user);
    }

    /** Deletes a user with its access keys, its policies and its memberships in groups. */
    private void remove(IamCall call) {
        Identity user = identities.lockForChange(call);
        changes.identityChanged(user.identityId());
        jdbc.sql("delete from identity where identity_id = ?")
                .param(user.identityId())
                .update();
        identities.requireRemainingAdministrator(user);
    }

    private void finishChange(Identity user) {
        changes.identityChanged(user.identityId());
        identities.requireRemainingAdministrator(user);
    }

    private static IamFailure invalid(String message) {
        return new IamFailure(IamErrorCode.VALIDATION_ERROR, message);
    }
}
