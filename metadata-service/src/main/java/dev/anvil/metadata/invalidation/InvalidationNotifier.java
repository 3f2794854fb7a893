package dev.anvil.metadata.invalidation;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.invalidation.CacheInvalidation.Kind;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Announces changes within the transaction that makes them. If it is rolled back, nothing is announced. */
@GlobalComponent
public final class InvalidationNotifier {
    static final String CHANNEL = "anvil_change";

    private final JdbcClient jdbc;

    public InvalidationNotifier(@Global JdbcClient jdbc) {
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

    private void announce(CacheInvalidation invalidation) {
        jdbc.sql("select pg_notify(?, ?)")
                .params(CHANNEL, invalidation.encode())
                .query((_, _) -> "")
                .list();
    }
}
