package dev.anvil.metadata.change;

import dev.anvil.metadata.change.CacheInvalidation.Kind;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Announces changes within the transaction that makes them. If it is rolled back, nothing is announced. */
@GlobalComponent
public final class CacheInvalidationNotifier {
    static final String CHANNEL = "anvil_change";

    private final JdbcClient jdbc;

    public CacheInvalidationNotifier(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void bucketChanged(String bucketName) {
        announce(new CacheInvalidation(Kind.BUCKET, bucketName));
    }

    public void credentialsChanged(List<String> clientIds) {
        clientIds.forEach(id -> announce(new CacheInvalidation(Kind.CREDENTIAL, id)));
    }

    public void rolesChanged(List<String> roleIds) {
        roleIds.forEach(id -> announce(new CacheInvalidation(Kind.ROLE, id)));
    }

    /** Announces a change of all credentials and roles of the tenant. */
    public void identitiesChanged(UUID tenant) {
        announce(new CacheInvalidation(Kind.IDENTITIES, tenant.toString()));
    }

    public void everythingChanged() {
        announce(CacheInvalidation.EVERYTHING);
    }

    private void announce(CacheInvalidation change) {
        jdbc.sql("select pg_notify(?, ?)")
                .params(CHANNEL, change.encode())
                .query((_, _) -> "")
                .list();
    }
}
