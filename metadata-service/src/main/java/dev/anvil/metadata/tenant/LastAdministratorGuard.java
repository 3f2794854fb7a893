package dev.anvil.metadata.tenant;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.runtime.failure.RefusalReason;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Keeps at least one administrator of the installation, since only an administrator can create another one. */
@GlobalComponent
public final class LastAdministratorGuard {
    private static final int LOCK_ID = 721_384;

    private final JdbcClient jdbc;

    LastAdministratorGuard(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Serializes removals of administrators: otherwise two concurrent calls could remove the last two. */
    public void lock() {
        jdbc.sql("select pg_advisory_xact_lock(" + LOCK_ID + ")")
                .query((_, _) -> "")
                .list();
    }

    public void requireRemainingAdministrator() {
        if (!anyAdministrator()) {
            throw RefusalReason.LAST_ADMIN.failure(
                    "this is the last enabled user with the role super-admin: assign the role to another user first");
        }
    }

    /** Returns whether a super-admin can sign in. */
    boolean anyAdministrator() {
        return jdbc.sql("""
                        select exists (select from identity join access_key on user_id = identity_id
                            where admin_role = 'SUPER_ADMIN' and enabled and policy is null
                                and (expires is null or expires > now())
                                and (valid_until is null or valid_until > now()))""").query(Boolean.class).single();
    }
}
