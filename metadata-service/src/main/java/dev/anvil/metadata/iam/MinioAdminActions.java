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
 * calls them for administrators of the installation, and those for a user's own access keys for all users.
 */
@GlobalComponent
final class MinioAdminActions implements IamActionFamily {
    private static final int MAX_TEXT = 256;

    /** A user with this many access keys cannot create another one itself. */
    static final int MAX_OWN_KEYS = 100;

    /** Ids are unique in the installation, and MinIO's clients use the name of a new user as its id. */
    private static final int MIN_OWN_KEY_ID_LENGTH = 16;

    /** The oldest access key is the one that an administrator gave to the user, which cannot delete it. */
    private static final String IS_FURTHER_KEY = """
            exists (select from access_key older where older.user_id = access_key.user_id
                and (older.created, older.access_key_id) < (access_key.created, access_key.access_key_id))""";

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
                entry("ListAccountAccessKeys", this::listAccountKeys),
                entry("CreateOwnAccessKey", this::createOwnKey),
                entry("ListOwnAccessKeys", this::listOwnKeys),
                entry("DeleteOwnAccessKey", (call, _) -> deleteOwnKey(call)),
                entry("SetUserStatus", (call, _) -> setStatus(call)),
                entry("RemoveUser", (call, _) -> remove(call)));
    }

    /**
     * Creates an access key whose id and secret the client may choose, or changes an existing one of the same user.
     * Omitted parameters do not change, and empty ones remove a limit.
     */
    private void importKey(IamCall call, IamXmlWriter result) {
        Identity user = identities.lockForChange(call);
        store(call, result, user, keyId(call));
        finishChange(user);
    }

    /** Creates an access key for the calling user, which expires no later than the one that signed the request. */
    private void createOwnKey(IamCall call, IamXmlWriter result) {
        Identity user = lockCaller(call);
        Optional<Instant> latestExpiry = expiryOfCreator(user, call.name("CreatorAccessKeyId"));
        String id = keyId(call);
        if (id.length() < MIN_OWN_KEY_ID_LENGTH || id.contains("@") || id.startsWith("ASIA")) {
            throw invalid("The access key id " + id + " could be taken for the name of a user or for temporary"
                    + " credentials. Omit it, or choose one with at least " + MIN_OWN_KEY_ID_LENGTH
                    + " characters that has no '@' and does not begin with ASIA.");
        }
        // The key with the name of its user does not appear in listings.
        if (id.equals(user.name()) || ownerOf(id).isPresent()) {
            throw new IamFailure(IamErrorCode.ENTITY_ALREADY_EXISTS, "The access key id " + id + " is in use.");
        }
        long count = jdbc.sql("select count(*) from access_key where user_id = ?")
                .param(user.identityId())
                .query(Long.class)
                .single();
        if (count >= MAX_OWN_KEYS) {
            throw new IamFailure(
                    IamErrorCode.LIMIT_EXCEEDED,
                    "The user has " + count + " access keys, including expired ones. Remove one of them first.");
        }
        store(call, result, user, id);
        call.audited().put("AccessKeyId", id);
        latestExpiry.ifPresent(time -> result.time(
                "Expires",
                jdbc.sql("""
                                update access_key set valid_until = least(valid_until, ?) where access_key_id = ?
                                returning valid_until""")
                        .params(Timestamp.from(time), id)
                        .query(Timestamp.class)
                        .single()
                        .toInstant()));
        changes.identityChanged(user.identityId());
    }

    /** The lock orders the change with one that disables the user. */
    private Identity lockCaller(IamCall call) {
        Identity user = identities.caller(call);
        identities.requireControl(call, user);
        jdbc.sql("select 1 from identity where identity_id = ? for update")
                .param(user.identityId())
                .query(Integer.class)
                .list();
        return user;
    }

    private record CreatorRow(@Nullable Instant expires) {}

    /** Gateways cache access keys, so the key may have been disabled or limited since it was verified. */
    private Optional<Instant> expiryOfCreator(Identity user, String id) {
        CreatorRow creator = jdbc.sql("""
                        select valid_until as expires from access_key
                        where user_id = ? and access_key_id = ? and enabled and policy is null""")
                .params(user.identityId(), id)
                .query(CreatorRow.class)
                .optional()
                .orElseThrow(() -> new IamFailure(
                        IamErrorCode.ACCESS_DENIED, "The access key " + id + " was deleted, disabled or limited."));
        return Optional.ofNullable(creator.expires());
    }

    private void deleteOwnKey(IamCall call) {
        Identity user = lockCaller(call);
        String id = call.name("AccessKeyId");
        int deleted = jdbc.sql("delete from access_key where user_id = ? and access_key_id = ? and " + IS_FURTHER_KEY)
                .params(user.identityId(), id)
                .update();
        if (deleted == 0) {
            throw new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "The Access Key with id " + id + " cannot be found.");
        }
        changes.identityChanged(user.identityId());
    }

    private static String keyId(IamCall call) {
        return call.has("AccessKeyId")
                ? call.name("AccessKeyId")
                : ClientId.create().value();
    }

    private Optional<UUID> ownerOf(String id) {
        return jdbc.sql("select user_id from access_key where access_key_id = ?")
                .param(id)
                .query(UUID.class)
                .optional();
    }

    private void store(IamCall call, IamXmlWriter result, Identity user, String id) {
        Optional<UUID> owner = ownerOf(id);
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

    private void listAccountKeys(IamCall call, IamXmlWriter result) {
        listKeys(call, result, call.optional("UserName").orElse(""), "true");
    }

    private void listOwnKeys(IamCall call, IamXmlWriter result) {
        listKeys(call, result, identities.caller(call).name(), IS_FURTHER_KEY);
    }

    /** Lists the access keys of all users, of one user, or only one key. Only the latter includes its policy. */
    private void listKeys(IamCall call, IamXmlWriter result, String user, String condition) {
        String id = call.optional("AccessKeyId").orElse("");
        IamPageRequest page = call.page();
        page.write(
                result,
                "AccessKeys",
                jdbc.sql("""
                    select name, access_key_id as id, enabled, access_key.created, valid_until as expires, label,
                        access_key.description, case when :key = '' then left(policy, 0) else policy end as policy
                    from access_key join identity on identity_id = user_id
                    where tenant_id = :tenant and access_key_id > :after and %s
                        and (:user = '' or upper(name) = upper(:user)) and (:key = '' or access_key_id = :key)
                    order by access_key_id limit :limit\
                    """.formatted(condition))
                        .param("tenant", call.tenant())
                        .param("after", page.after())
                        .param("user", user)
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
