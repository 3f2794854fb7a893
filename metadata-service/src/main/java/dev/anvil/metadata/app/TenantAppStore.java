package dev.anvil.metadata.app;

import dev.anvil.metadata.Page;
import dev.anvil.metadata.change.CacheInvalidationNotifier;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.PageReader;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.identity.AuthorizationLookup;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.tenant.LastAdministratorGuard;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.model.AdminRole;
import dev.anvil.model.AppPolicy;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** The apps of tenants: users of IAM with an access key. */
@GlobalComponent
public final class TenantAppStore {
    public static final int MAX_PAGE = 1_000;
    private static final Duration MAX_OVERLAP = Duration.ofDays(90);

    private final TenantStore tenants;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final JdbcAggregateOperations aggregates;
    private final AccessKeyStore keys;
    private final AuthorizationLookup authorizationLookup;
    private final LastAdministratorGuard administratorGuard;
    private final CacheInvalidationNotifier notifier;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;

    TenantAppStore(
            TenantStore tenants,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            JdbcAggregateOperations aggregates,
            AccessKeyStore keys,
            AuthorizationLookup authorizationLookup,
            LastAdministratorGuard administratorGuard,
            CacheInvalidationNotifier notifier,
            IdentityChangeNotifier changes,
            InstantSource clock) {
        this.tenants = tenants;
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.aggregates = aggregates;
        this.keys = keys;
        this.authorizationLookup = authorizationLookup;
        this.administratorGuard = administratorGuard;
        this.notifier = notifier;
        this.changes = changes;
        this.clock = clock;
    }

    public AppWithSecret create(NewApp newApp) {
        ClientId clientId = newApp.clientId().orElseGet(ClientId::create);
        ClientSecret secret = newApp.secret().orElseGet(ClientSecret::create);
        Identity user = user(tenants.get(newApp.tenant()), newApp);
        try {
            transactions.executeWithoutResult(_ -> {
                aggregates.insert(user);
                keys.insert(user.identityId(), clientId, secret, user.created());
                newApp.policies().forEach(policy -> insertPolicy(user.identityId(), policy));
                // Gateways may have cached that this client id does not exist.
                notifier.credentialsChanged(List.of(clientId.value()));
            });
        } catch (DuplicateKeyException e) {
            throw RefusalReason.ALREADY_EXISTS.failure(
                    (newApp.root() ? "a root user of tenant '" + newApp.tenant() + "', " : "")
                            + "a user '" + newApp.name() + "' of tenant '" + newApp.tenant()
                            + "'"
                            + newApp.clientId()
                                    .map(id -> " or with the client id " + id)
                                    .orElse("") + " exists already",
                    e);
        } catch (DataIntegrityViolationException e) {
            throw RefusalReason.NOT_FOUND.failure("tenant '" + newApp.tenant() + "' was deleted in the meantime", e);
        }
        return new AppWithSecret(get(newApp.tenant(), newApp.name()), secret);
    }

    private Identity user(TenantDetails tenant, NewApp newApp) {
        return Identity.user(
                tenant,
                Identity.DEFAULT_PATH,
                newApp.name().value(),
                clock.instant(),
                new Identity.User(newApp.root(), newApp.adminRole(), newApp.expires()));
    }

    /** Replaces all secrets. The old ones stop working at once. */
    public AppWithSecret resetSecret(TenantName tenant, AppName name) {
        return changeSecret(tenant, name, app -> keys.removeRetiring(app.clientId()));
    }

    /** Adds a new secret. The old ones keep working until the grace period ends. */
    public AppWithSecret rotateSecret(TenantName tenant, AppName name, Duration overlap) {
        if (overlap.compareTo(MAX_OVERLAP) > 0) {
            throw ServiceFailure.invalid("the overlap of old secrets can be at most " + MAX_OVERLAP.toDays() + " days");
        }
        return changeSecret(tenant, name, app -> keys.retire(app.clientId(), overlap));
    }

    private AppWithSecret changeSecret(TenantName tenant, AppName name, Consumer<App> retireOldSecrets) {
        ClientSecret secret = ClientSecret.create();
        return transactions.execute(_ -> {
            App app = getForUpdate(tenant, name);
            retireOldSecrets.accept(app);
            keys.replace(app.clientId(), secret);
            notifier.credentialsChanged(List.of(app.clientId().value()));
            return new AppWithSecret(get(tenant, name), secret);
        });
    }

    /** Changes the admin role, the expiry, and whether the access keys are enabled. */
    public App update(TenantName tenant, AppName name, AppChange change) {
        return transactions.execute(_ -> {
            administratorGuard.lock();
            App before = getForUpdate(tenant, name);
            App app = change.applyTo(before);
            jdbc.sql("""
                            update identity set admin_role = :role, expires = :expires::timestamptz
                            where identity_id = :user""")
                    .param("role", app.adminRole().name())
                    .param("expires", timestamp(app.expires()))
                    .param("user", app.id().value())
                    .update();
            if (change.enabled() != null) {
                keys.setUserEnabled(app.id().value(), app.clientId().value(), change.enabled());
            }
            if (before.adminRole() == AdminRole.SUPER_ADMIN) {
                administratorGuard.requireRemainingAdministrator();
            }
            changes.identityChanged(app.id().value());
            return app;
        });
    }

    /** Returns the apps of all tenants that have an admin role. */
    public Page<App> administrators(int limit) {
        return Page.of(
                jdbc.sql(AppRowMapper.SELECT + " and app.admin_role <> 'NONE' order by tenant.name, app.name limit ?")
                        .param(limit + 1)
                        .query(AppRowMapper::app)
                        .list(),
                limit,
                app -> app);
    }

    public App get(TenantName tenant, AppName name) {
        return jdbc.sql(AppRowMapper.SELECT + " and tenant.name = ? and upper(app.name) = upper(?)")
                .params(tenant.value(), name.value())
                .query(AppRowMapper::app)
                .optional()
                .orElseThrow(() -> unknown(tenant, name));
    }

    public Page<App> list(TenantName tenant, String after, int limit) {
        Page<App> page = new PageReader(transactions)
                .read(
                        jdbc.sql(
                                        AppRowMapper.SELECT
                                                + " and tenant.name = :tenant and app.name > :after order by app.name limit :limit")
                                .param("tenant", tenant.value())
                                .param("after", after)
                                .param("limit", limit + 1),
                        limit,
                        AppRowMapper::app);
        if (page.items().isEmpty()) {
            tenants.get(tenant);
        }
        return page;
    }

    /** Deletes the user with all its access keys and policies. */
    public void delete(TenantName tenant, AppName name) {
        transactions.executeWithoutResult(_ -> {
            administratorGuard.lock();
            App app = getForUpdate(tenant, name);
            changes.identityChanged(app.id().value());
            jdbc.sql("delete from identity where identity_id = ?")
                    .param(app.id().value())
                    .update();
            if (app.adminRole() == AdminRole.SUPER_ADMIN) {
                administratorGuard.requireRemainingAdministrator();
            }
        });
    }

    /** Idempotent. */
    public App grant(TenantName tenant, AppName name, AppPolicy policy) {
        return transactions.execute(_ -> {
            App app = getForUpdate(tenant, name);
            if (!app.policies().contains(policy)) {
                if (!NewApp.isWithinLimits(Stream.concat(app.policies().stream(), Stream.of(policy))
                        .toList())) {
                    throw RefusalReason.LIMIT_EXCEEDED.failure(NewApp.POLICY_LIMITS + "; use wildcards");
                }
                insertPolicy(app.id().value(), policy);
            }
            changes.identityChanged(app.id().value());
            return get(tenant, name);
        });
    }

    /** Idempotent. */
    public App revoke(TenantName tenant, AppName name, AppPolicy policy) {
        return transactions.execute(_ -> {
            App app = getForUpdate(tenant, name);
            jdbc.sql("delete from inline_policy where identity_id = ? and short_action = ? and short_resource = ?")
                    .params(app.id().value(), policy.action(), policy.resource())
                    .update();
            changes.identityChanged(app.id().value());
            return get(tenant, name);
        });
    }

    public ResolvedCredential credential(ClientId clientId) {
        KeyRow key = jdbc.sql(AppRowMapper.SELECT_KEYS + " where access_key_id = ?")
                .param(clientId.value())
                .query(TenantAppStore::keyRow)
                .optional()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("unknown client id " + clientId));
        if (key.unusedThisHour()) {
            keys.markUsed(clientId);
        }
        return new ResolvedCredential(
                key.limitedApp(),
                keys.decrypt(clientId, key.secret()),
                key.tenant(),
                key.app().retiringSecrets() == 0 ? List.of() : keys.retiring(clientId),
                key.uniqueId(),
                key.arn(),
                key.root(),
                authorizationLookup.find(key.app().id().value()),
                key.policy());
    }

    /** What is read before further queries, so that a lookup never needs two connections at once. */
    private record KeyRow(
            App app,
            TenantDetails tenant,
            EncryptedSecret secret,
            String uniqueId,
            String arn,
            boolean root,
            boolean unusedThisHour,
            @Nullable String policy,
            @Nullable Instant validUntil) {
        /** A key with a policy of its own must not administer the installation, which no policy can limit. */
        App limitedApp() {
            Instant expires = app.expires();
            return new App(
                    app.id(),
                    app.tenant(),
                    app.tenantName(),
                    app.name(),
                    app.clientId(),
                    app.policies(),
                    policy == null ? app.adminRole() : AdminRole.NONE,
                    app.created(),
                    app.enabled(),
                    expires == null || validUntil != null && validUntil.isBefore(expires) ? validUntil : expires,
                    app.retiringSecrets());
        }
    }

    private static KeyRow keyRow(ResultSet row, int index) throws SQLException {
        TenantDetails tenant = TenantStore.tenant(row);
        boolean root = row.getBoolean("root");
        Timestamp validUntil = row.getTimestamp("valid_until");
        return new KeyRow(
                AppRowMapper.app(row, index),
                tenant,
                AppRowMapper.secret(row),
                row.getString("unique_id"),
                root
                        ? tenant.accountId().rootArn()
                        : IdentityKind.USER.arn(tenant.accountId(), row.getString("path"), row.getString("name")),
                root,
                row.getBoolean("unused_this_hour"),
                row.getString("policy"),
                validUntil == null ? null : validUntil.toInstant());
    }

    /** Locks the app and then reads it again, so that the number of its policies is current. */
    private App getForUpdate(TenantName tenant, AppName name) {
        jdbc.sql("select 1 from identity where identity_id = ? for update")
                .param(get(tenant, name).id().value())
                .query(Integer.class)
                .list();
        return get(tenant, name);
    }

    /** Never replaces a document, which may deny something since it was edited. */
    private void insertPolicy(UUID app, AppPolicy policy) {
        int inserted = jdbc.sql("""
                        insert into inline_policy (identity_id, name, document, short_action, short_resource)
                        values (?, ?, ?, ?, ?) on conflict do nothing""")
                .params(app, policy.name(), policy.document(), policy.action(), policy.resource())
                .update();
        if (inserted == 0) {
            throw RefusalReason.ALREADY_EXISTS.failure("the inline policy " + policy.name() + " for " + policy
                    + " exists and was edited: change or delete it in the console or with `aws iam`");
        }
    }

    private static @Nullable Timestamp timestamp(@Nullable Instant instant) {
        return instant == null ? null : Timestamp.from(instant);
    }

    private static ServiceFailure unknown(TenantName tenant, AppName name) {
        return RefusalReason.NOT_FOUND.failure("unknown user '" + name + "' of tenant '" + tenant + "'");
    }
}
