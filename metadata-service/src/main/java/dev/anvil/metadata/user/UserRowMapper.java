package dev.anvil.metadata.user;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.User;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.v1.Credential;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Reads an access key with its user, tenant and policies in the short form from one row. */
final class UserRowMapper {
    /** One row per access key. */
    static final String SELECT_KEYS = """
            select u.identity_id, u.unique_id, u.name, u.path, u.root, u.admin_role, u.created, u.expires,
                access_key.access_key_id, access_key.secret, access_key.secret_key_id, access_key.enabled,
                access_key.policy, least(u.expires, access_key.valid_until) as key_expires,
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
        return User.newBuilder()
                .setUserId(row.getObject("identity_id", UUID.class).toString())
                .setTenantName(row.getString("tenant_name"))
                .setName(row.getString("name"))
                .setClientId(row.getString("access_key_id"))
                .addAllPolicies(policies(row))
                .setAdminRole(AdminRole.valueOf("ADMIN_ROLE_" + row.getString("admin_role")))
                .setCreatedMillis(MessageColumns.millis(row, "created"))
                .setEnabled(row.getBoolean("enabled"))
                .setExpiresMillis(MessageColumns.millis(row, "expires"))
                .setRetiringSecrets(row.getInt("retiring"))
                .build();
    }

    /** Returns the parts of a credential that need neither a further query nor a decryption. */
    static Credential.Builder credential(ResultSet row, int index) throws SQLException {
        TenantDetails tenant = TenantStore.tenant(row);
        boolean root = row.getBoolean("root");
        String arn = root
                ? tenant.accountId().rootArn()
                : IdentityKind.USER.arn(tenant.accountId(), row.getString("path"), row.getString("name"));
        User.Builder user = user(row, index).toBuilder().setExpiresMillis(MessageColumns.millis(row, "key_expires"));
        if (row.getString("policy") != null) {
            // A key with a policy of its own must not administer the installation, which no policy can limit.
            user.setAdminRole(AdminRole.ADMIN_ROLE_NONE);
        }
        return Credential.newBuilder()
                .setUser(user)
                .setTenant(tenant.message())
                .setUserId(row.getString("unique_id"))
                .setArn(arn)
                .setRoot(root)
                .setKeyPolicy(MessageColumns.text(row, "policy"));
    }

    static EncryptedSecret secret(ResultSet row) throws SQLException {
        return new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret"));
    }

    private static List<Policy> policies(ResultSet row) throws SQLException {
        String[] actions = strings(row.getArray("actions"));
        String[] resources = strings(row.getArray("resources"));
        List<Policy> policies = new ArrayList<>(actions.length);
        for (int i = 0; i < actions.length; i++) {
            policies.add(Policy.newBuilder()
                    .setAction(actions[i])
                    .setResource(resources[i])
                    .build());
        }
        return policies;
    }

    private static String[] strings(Array array) throws SQLException {
        return (String[]) array.getArray();
    }
}
