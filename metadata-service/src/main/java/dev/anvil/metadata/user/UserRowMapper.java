package dev.anvil.metadata.user;

import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Reads an access key with its user, tenant and policies in the short form from one row. */
final class UserRowMapper {
    /** One row per access key. */
    static final String SELECT_KEYS = """
            select u.identity_id, u.unique_id, u.name, u.path, u.root, u.admin_role, u.created, u.expires,
                access_key.access_key_id, access_key.secret, access_key.secret_key_id, access_key.enabled,
                access_key.policy, access_key.valid_until,
                access_key.last_used is distinct from date_trunc('hour', now()) as unused_this_hour,
                (select count(*) from retiring_secret r
                    where r.access_key_id = access_key.access_key_id and r.retires > now()) as retiring,
                tenant.tenant_id, tenant.name as tenant_name, tenant.display_name, tenant.email, tenant.canonical_id,
                tenant.account_id, tenant.created as tenant_created, tenant.quota_bytes, tenant.quota_objects,
                tenant.max_history_seconds, tenant.max_lock_seconds,
                array(select short_action from inline_policy p where p.identity_id = u.identity_id
                    and short_action is not null order by short_action, short_resource) as actions,
                array(select short_resource from inline_policy p where p.identity_id = u.identity_id
                    and short_action is not null order by short_action, short_resource) as resources
            from access_key join identity u on u.identity_id = access_key.user_id join tenant using (tenant_id)
            """;

    /** One row per user, with its oldest access key. */
    static final String SELECT = SELECT_KEYS + """
            where not exists (select from access_key older where older.user_id = access_key.user_id
                and (older.created, older.access_key_id) < (access_key.created, access_key.access_key_id))
            """;

    private UserRowMapper() {}

    static User user(ResultSet row, int index) throws SQLException {
        Timestamp expires = row.getTimestamp("expires");
        return new User(
                new UserId(row.getObject("identity_id", UUID.class)),
                new TenantId(row.getObject("tenant_id", UUID.class)),
                new TenantName(row.getString("tenant_name")),
                new UserName(row.getString("name")),
                new ClientId(row.getString("access_key_id")),
                policies(row),
                AdminRole.valueOf(row.getString("admin_role")),
                row.getTimestamp("created").toInstant(),
                row.getBoolean("enabled"),
                expires == null ? null : expires.toInstant(),
                row.getInt("retiring"));
    }

    static EncryptedSecret secret(ResultSet row) throws SQLException {
        return new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret"));
    }

    private static List<ShortPolicy> policies(ResultSet row) throws SQLException {
        String[] actions = strings(row.getArray("actions"));
        String[] resources = strings(row.getArray("resources"));
        List<ShortPolicy> policies = new ArrayList<>(actions.length);
        for (int i = 0; i < actions.length; i++) {
            policies.add(new ShortPolicy(actions[i], resources[i]));
        }
        return policies;
    }

    private static String[] strings(Array array) throws SQLException {
        return (String[]) array.getArray();
    }
}
