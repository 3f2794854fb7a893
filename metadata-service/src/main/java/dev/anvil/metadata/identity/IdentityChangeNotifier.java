package dev.anvil.metadata.identity;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Announces changes of identities and policies, so that gateways forget the credentials and roles that depend on them.
 * Call it after the change, and before a deletion.
 */
@GlobalComponent
public final class IdentityChangeNotifier {
    /** Above this number a single notification for the whole tenant is cheaper. */
    private static final int MAX_NOTIFICATIONS = 100;

    /** Finds the access keys of users and the roles among identities and the members of groups. */
    private static final String DEPENDENTS = """
            , affected (identity_id) as (
                select identity_id from changed
                union select user_id from group_member join changed on group_id = identity_id)
            select false as role, access_key_id as id, tenant_id
            from access_key join affected on user_id = affected.identity_id join identity using (identity_id)
            union all
            select true, unique_id, tenant_id from identity join affected using (identity_id) where kind = 'ROLE'
            limit :limit""";

    private final JdbcClient jdbc;
    private final InvalidationNotifier notifier;

    IdentityChangeNotifier(@Global JdbcClient jdbc, InvalidationNotifier notifier) {
        this.jdbc = jdbc;
        this.notifier = notifier;
    }

    private record Dependent(boolean role, String id, UUID tenantId) {}

    public void identityChanged(UUID identity) {
        announce("with changed (identity_id) as (values (:changed::uuid))", identity);
    }

    public void policyChanged(String arn) {
        announce("""
                with changed (identity_id) as (
                    select identity_id from attached_policy where arn = :changed
                    union select identity_id from identity where boundary = :changed)""", arn);
    }

    private void announce(String changed, Object parameter) {
        List<Dependent> dependents = jdbc.sql(changed + DEPENDENTS)
                .param("changed", parameter)
                .param("limit", MAX_NOTIFICATIONS + 1)
                .query(Dependent.class)
                .list();
        if (dependents.size() > MAX_NOTIFICATIONS) {
            notifier.identitiesChanged(dependents.getFirst().tenantId());
        } else {
            notifier.credentialsChanged(ids(dependents, false));
            notifier.rolesChanged(ids(dependents, true));
        }
    }

    private static List<String> ids(List<Dependent> dependents, boolean roles) {
        return dependents.stream()
                .filter(dependent -> dependent.role() == roles)
                .map(Dependent::id)
                .toList();
    }
}
