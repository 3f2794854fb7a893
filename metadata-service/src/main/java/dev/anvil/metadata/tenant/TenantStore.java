package dev.anvil.metadata.tenant;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.metadata.Page;
import dev.anvil.metadata.change.CacheInvalidationNotifier;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.domain.Limit;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@GlobalComponent
public final class TenantStore {
    public static final int MAX_PAGE = 1_000;

    private final TenantRows rows;
    private final JdbcAggregateOperations aggregates;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final CacheInvalidationNotifier notifier;
    private final LastAdministratorGuard administratorGuard;
    private final InstantSource clock;

    TenantStore(
            TenantRows rows,
            JdbcAggregateOperations aggregates,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            CacheInvalidationNotifier notifier,
            LastAdministratorGuard administratorGuard,
            InstantSource clock) {
        this.rows = rows;
        this.aggregates = aggregates;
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
            aggregates.insert(TenantRow.of(tenant));
        } catch (DuplicateKeyException e) {
            throw RefusalReason.ALREADY_EXISTS.failure(
                    "the tenant '" + name + "' or another one with the account id '" + accountId + "' exists already",
                    e);
        }
        return tenant;
    }

    public TenantDetails get(TenantName name) {
        return rows.findByName(name.value()).map(TenantRow::toTenant).orElseThrow(() -> unknown(name));
    }

    public Optional<TenantDetails> findByCanonicalId(String canonicalId) {
        return rows.findByCanonicalId(canonicalId).map(TenantRow::toTenant);
    }

    public Optional<TenantDetails> findByAccountId(AccountId accountId) {
        return rows.findByAccountId(accountId.value()).map(TenantRow::toTenant);
    }

    /** Returns at most two, which is enough to tell whether the address is unique. */
    public List<TenantDetails> findByEmail(String email) {
        return email.isBlank()
                ? List.of()
                : rows.findByEmailIgnoreCase(email, Limit.of(2)).stream()
                        .map(TenantRow::toTenant)
                        .toList();
    }

    public Page<TenantDetails> list(String after, int limit) {
        return Page.of(rows.findByNameGreaterThanOrderByName(after, Limit.of(limit + 1)), limit, TenantRow::toTenant);
    }

    public TenantDetails getById(TenantId id) {
        return rows.findByTenantId(id.value())
                .map(TenantRow::toTenant)
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("unknown tenant " + id));
    }

    public TenantDetails update(TenantName name, TenantChange change) {
        return transactions.execute(_ -> {
            jdbc.sql("select 1 from tenant where name = ? for no key update")
                    .param(name.value())
                    .query(Integer.class)
                    .list();
            TenantDetails changed = read(get(name), change::applyTo);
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
            // Gateways cache the tenant with its apps and buckets.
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
}
