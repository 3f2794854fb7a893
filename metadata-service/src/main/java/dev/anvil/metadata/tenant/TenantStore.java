package dev.anvil.metadata.tenant;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.metadata.Page;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@GlobalComponent
public final class TenantStore {
    public static final int MAX_PAGE = 1_000;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final InvalidationNotifier notifier;
    private final LastAdministratorGuard administratorGuard;
    private final InstantSource clock;

    TenantStore(
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            InvalidationNotifier notifier,
            LastAdministratorGuard administratorGuard,
            InstantSource clock) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.notifier = notifier;
        this.administratorGuard = administratorGuard;
        this.clock = clock;
    }

    /** If there is no display name, the tenant's name is shown. */
    public TenantDetails create(TenantName name, String displayName, String email) {
        return create(name, displayName, email, AccountId.create());
    }

    public TenantDetails create(TenantName name, String displayName, String email, AccountId accountId) {
        TenantDetails tenant = read(
                displayName.isBlank() ? name.value() : displayName,
                nonBlankDisplayName -> new TenantDetails(
                        TenantId.create(),
                        name,
                        nonBlankDisplayName,
                        email,
                        CanonicalId.create(),
                        accountId,
                        clock.instant().truncatedTo(ChronoUnit.MILLIS),
                        Quota.NONE,
                        RetentionLimits.NONE));
        try {
            jdbc.sql("""
                    insert into tenant (tenant_id, name, display_name, email, canonical_id, account_id, created)
                    values (?, ?, ?, ?, ?, ?, ?)""")
                    .params(
                            tenant.id().value(),
                            name.value(),
                            tenant.displayName(),
                            email,
                            tenant.canonicalId().value(),
                            accountId.value(),
                            Timestamp.from(tenant.created()))
                    .update();
        } catch (DuplicateKeyException e) {
            throw RefusalReason.ALREADY_EXISTS.failure(
                    "the tenant '" + name + "' or another one with the account id '" + accountId + "' exists already",
                    e);
        }
        return tenant;
    }

    public TenantDetails get(TenantName name) {
        return where("name = ?", name.value()).optional().orElseThrow(() -> unknown(name));
    }

    public Optional<TenantDetails> findByCanonicalId(String canonicalId) {
        return where("canonical_id = ?", canonicalId).optional();
    }

    public Optional<TenantDetails> findByAccountId(AccountId accountId) {
        return where("account_id = ?", accountId.value()).optional();
    }

    /** Returns at most two, which is enough to tell whether the address is unique. */
    public List<TenantDetails> findByEmail(String email) {
        return email.isBlank()
                ? List.of()
                : where("upper(email) = upper(?) limit 2", email).list();
    }

    public Page<TenantDetails> list(String after, int limit) {
        return Page.of(where("name > ? order by name limit ?", after, limit + 1).list(), limit, tenant -> tenant);
    }

    public TenantDetails getById(TenantId id) {
        return where("tenant_id = ?", id.value())
                .optional()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("unknown tenant " + id));
    }

    public TenantDetails update(TenantName name, UnaryOperator<TenantDetails> change) {
        return transactions.execute(_ -> {
            jdbc.sql("select 1 from tenant where name = ? for no key update")
                    .param(name.value())
                    .query(Integer.class)
                    .list();
            TenantDetails changed = read(get(name), change);
            jdbc.sql("""
                            update tenant set display_name = :display, email = :email, quota_bytes = :bytes::bigint,
                                quota_objects = :objects::bigint, max_history_seconds = :history::bigint,
                                max_lock_seconds = :lock::bigint
                            where tenant_id = :tenant""")
                    .param("display", changed.displayName())
                    .param("email", changed.email())
                    .param("bytes", changed.quota().bytes())
                    .param("objects", changed.quota().objects())
                    .param("history", changed.retentionLimits().historySeconds())
                    .param("lock", changed.retentionLimits().lockSeconds())
                    .param("tenant", changed.id().value())
                    .update();
            jdbc.sql("""
                            update deleted_bucket d
                            set expires = least(expires, deleted + max_history_seconds * interval '1 second')
                            from tenant t
                            where t.tenant_id = ? and d.tenant_id = t.tenant_id and max_history_seconds is not null""").param(changed.id().value()).update();
            // Gateways cache the tenant with its users and buckets.
            notifier.everythingChanged();
            return changed;
        });
    }

    /**
     * Deletes the tenant with its identities, policies and deleted buckets. Fails while it has buckets or the last
     * super-admin.
     */
    public void delete(TenantName name) {
        transactions.executeWithoutResult(_ -> {
            UUID id = jdbc.sql("select tenant_id from tenant where name = ? for update")
                    .param(name.value())
                    .query(UUID.class)
                    .optional()
                    .orElseThrow(() -> unknown(name));
            if (ownsBuckets(id)) {
                throw RefusalReason.TENANT_NOT_EMPTY.failure(
                        "tenant '" + name + "' still owns buckets: delete them first");
            }
            // After the lock of the tenant, as in the actions of IAM.
            administratorGuard.lock();
            boolean hadAdministrator = administratorGuard.anyAdministrator();
            jdbc.sql("delete from tenant where tenant_id = ?").param(id).update();
            if (hadAdministrator && !administratorGuard.anyAdministrator()) {
                throw RefusalReason.LAST_ADMIN.failure("tenant '" + name + "' has the last enabled super-admin:"
                        + " assign the role to a user of another tenant first");
            }
            notifier.identitiesChanged(id);
        });
    }

    private boolean ownsBuckets(UUID tenant) {
        return jdbc.sql("select exists (select from bucket where tenant_id = ?)")
                .param(tenant)
                .query(Boolean.class)
                .single();
    }

    private static ServiceFailure unknown(TenantName name) {
        return RefusalReason.NOT_FOUND.failure("unknown tenant '" + name + "'");
    }

    private JdbcClient.MappedQuerySpec<TenantDetails> where(String condition, Object... parameters) {
        return jdbc.sql("""
                select tenant_id, name as tenant_name, display_name, email, canonical_id, account_id,
                       created as tenant_created, quota_bytes, quota_objects, max_history_seconds, max_lock_seconds
                from tenant where
                """ + condition).params(parameters).query((row, _) -> tenant(row));
    }

    /** Reads a tenant, also from a row that joins it with another table. */
    public static TenantDetails tenant(ResultSet row) throws SQLException {
        return new TenantDetails(
                new TenantId(row.getObject("tenant_id", UUID.class)),
                new TenantName(row.getString("tenant_name")),
                row.getString("display_name"),
                row.getString("email"),
                new CanonicalId(row.getString("canonical_id")),
                new AccountId(row.getString("account_id")),
                row.getTimestamp("tenant_created").toInstant(),
                new Quota(row.getObject("quota_bytes", Long.class), row.getObject("quota_objects", Long.class)),
                RetentionLimits.ofSeconds(
                        row.getObject("max_history_seconds", Long.class),
                        row.getObject("max_lock_seconds", Long.class)));
    }
}
