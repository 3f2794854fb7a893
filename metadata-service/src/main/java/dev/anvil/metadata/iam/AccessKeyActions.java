package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.RegionName;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for access keys. Without a user name they refer to the calling user. */
@GlobalComponent
final class AccessKeyActions implements IamActionFamily {
    private final IdentityActionSupport identities;
    private final IdentityRows rows;
    private final AccessKeyStore keys;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final RegionName region;
    private final InstantSource clock;

    AccessKeyActions(
            IdentityActionSupport identities,
            IdentityRows rows,
            AccessKeyStore keys,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            RegionName region,
            InstantSource clock) {
        this.identities = identities;
        this.rows = rows;
        this.keys = keys;
        this.jdbc = jdbc;
        this.changes = changes;
        this.region = region;
        this.clock = clock;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateAccessKey", this::create),
                entry("ListAccessKeys", this::list),
                entry("UpdateAccessKey", this::update),
                entry("DeleteAccessKey", this::delete),
                entry("GetAccessKeyLastUsed", this::lastUsed));
    }

    private void create(IamCall call, IamXmlWriter result) {
        Identity user = identities.userOrCaller(call);
        identities.requireControl(call, user);
        IamQuota.ACCESS_KEYS_PER_USER.require(count(user.identityId()) + 1, "access keys per user");
        ClientId id = ClientId.create();
        ClientSecret secret = ClientSecret.create();
        Instant created = clock.instant();
        keys.insert(user.identityId(), id, secret, created);
        call.audited().put("AccessKeyId", id.value());
        changes.identityChanged(user.identityId());
        result.element("AccessKey", key -> {
            write(key, user, new AccessKeyRow(id.value(), true, created));
            key.text("SecretAccessKey", secret.value());
        });
    }

    private long count(UUID user) {
        return jdbc.sql("select count(*) from access_key where user_id = ?")
                .param(user)
                .query(Long.class)
                .single();
    }

    private record AccessKeyRow(String id, boolean enabled, Instant created) {}

    private static void write(IamXmlWriter result, Identity user, AccessKeyRow key) {
        if (!user.isRoot()) {
            result.text("UserName", user.name());
        }
        result.text("AccessKeyId", key.id())
                .text("Status", key.enabled() ? "Active" : "Inactive")
                .time("CreateDate", key.created());
    }

    private void list(IamCall call, IamXmlWriter result) {
        Identity user = identities.userOrCaller(call);
        IamPageRequest page = call.page();
        page.write(
                result,
                "AccessKeyMetadata",
                jdbc.sql("""
                                select access_key_id as id, enabled, created from access_key
                                where user_id = ? and access_key_id > ? order by access_key_id limit ?""")
                        .params(user.identityId(), page.after(), page.rows())
                        .query(AccessKeyRow.class)
                        .list(),
                AccessKeyRow::id,
                (item, key) -> write(item, user, key));
    }

    private void update(IamCall call, IamXmlWriter result) {
        change(call, "update access_key set disabled_with_user = false, enabled = " + isActive(call));
    }

    static boolean isActive(IamCall call) {
        return switch (call.text("Status")) {
            case "Active" -> true;
            case "Inactive" -> false;
            default -> throw new IamFailure(IamErrorCode.VALIDATION_ERROR, "Status must be Active or Inactive");
        };
    }

    private void delete(IamCall call, IamXmlWriter result) {
        change(call, "delete from access_key");
    }

    private void change(IamCall call, String statement) {
        Identity user = identities.lockForChange(call);
        changes.identityChanged(user.identityId());
        String id = call.name("AccessKeyId");
        int changed = jdbc.sql(statement + " where user_id = ? and access_key_id = ?")
                .params(user.identityId(), id)
                .update();
        if (changed == 0) {
            throw unknown(id);
        }
        identities.requireRemainingAdministrator(user);
    }

    private record LastUse(UUID userId, @Nullable Instant lastUsed) {}

    private void lastUsed(IamCall call, IamXmlWriter result) {
        String id = call.name("AccessKeyId");
        LastUse lastUse = jdbc.sql("""
                        select user_id, last_used from access_key join identity on identity_id = user_id
                        where access_key_id = ? and tenant_id = ?""")
                .params(id, call.tenant())
                .query(LastUse.class)
                .optional()
                .orElseThrow(() -> unknown(id));
        rows.findByIdentityId(lastUse.userId())
                .filter(user -> !user.isRoot())
                .ifPresent(user -> result.text(IdentityActionSupport.parameter(IdentityKind.USER), user.name()));
        result.element("AccessKeyLastUsed", element -> {
            if (lastUse.lastUsed() == null) {
                element.text("Region", "N/A").text("ServiceName", "N/A");
            } else {
                element.time("LastUsedDate", lastUse.lastUsed())
                        .text("Region", region)
                        .text("ServiceName", "s3");
            }
        });
    }

    static IamFailure unknown(String id) {
        return new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "The Access Key with id " + id + " cannot be found.");
    }
}
