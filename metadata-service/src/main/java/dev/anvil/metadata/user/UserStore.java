package dev.anvil.metadata.user;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.PageReader;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.identity.AuthorizationLookup;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.tenant.LastAdministratorGuard;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** The users of tenants, each with its oldest access key. */
@GlobalComponent
public final class UserStore {
    public static final int MAX_PAGE = 1_000;
    private static final Duration MAX_OVERLAP = Duration.ofDays(90);

    private final TenantStore tenants;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final JdbcAggregateOperations aggregates;
    private final AccessKeyStore keys;
    private final AuthorizationLookup authorizationLookup;
    private final LastAdministratorGuard administratorGuard;
    private final InvalidationNotifier notifier;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;

    UserStore(
            TenantStore tenants,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            JdbcAggregateOperations aggregates,
            AccessKeyStore keys,
            AuthorizationLookup authorizationLookup,
            LastAdministratorGuard administratorGuard,
            InvalidationNotifier notifier,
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

    public UserWithSecret create(NewUser newUser) {
        ClientId clientId = newUser.clientId().orElseGet(ClientId::create);
        ClientSecret secret = newUser.secret().orElseGet(ClientSecret::create);
        Identity user = user(tenants.get(newUser.tenant()), newUser);
        try {
            transactions.executeWithoutResult(_ -> {
                aggregates.insert(user);
                keys.insert(user.identityId(), clientId, secret, user.created());
                newUser.policies().forEach(policy -> insertPolicy(user.identityId(), policy));
                // Gateways may have cached that this client id does not exist.
                notifier.credentialsChanged(List.of(clientId.value()));
            });
        } catch (DuplicateKeyException e) {
            throw RefusalReason.ALREADY_EXISTS.failure(
                    (newUser.root() ? "a root user of tenant '" + newUser.tenant() + "', " : "")
                            + "a user '" + newUser.name() + "' of tenant '" + newUser.tenant()
                            + "'"
                            + newUser.clientId()
                                    .map(id -> " or with the client id " + id)
                                    .orElse("") + " exists already",
                    e);
        } catch (DataIntegrityViolationException e) {
            throw RefusalReason.NOT_FOUND.failure("tenant '" + newUser.tenant() + "' was deleted in the meantime", e);
        }
        return withSecret(get(newUser.tenant(), newUser.name()), secret);
    }

    private Identity user(TenantDetails tenant, NewUser newUser) {
        return Identity.user(
                tenant,
                Identity.DEFAULT_PATH,
                newUser.name().value(),
                clock.instant(),
                new Identity.User(newUser.root(), newUser.adminRole(), newUser.expires()));
    }

    /** Replaces all secrets. The old ones stop working at once. */
    public UserWithSecret resetSecret(TenantName tenant, UserName name) {
        return changeSecret(tenant, name, keys::removeRetiring);
    }

    /** Adds a new secret. The old ones keep working until the grace period ends. */
    public UserWithSecret rotateSecret(TenantName tenant, UserName name, Duration overlap) {
        if (overlap.compareTo(MAX_OVERLAP) > 0) {
            throw ServiceFailure.invalid("the overlap of old secrets can be at most " + MAX_OVERLAP.toDays() + " days");
        }
        return changeSecret(tenant, name, key -> keys.retire(key, overlap));
    }

    private UserWithSecret changeSecret(TenantName tenant, UserName name, Consumer<ClientId> retireOldSecrets) {
        ClientSecret secret = ClientSecret.create();
        return transactions.execute(_ -> {
            ClientId key = new ClientId(getForUpdate(tenant, name).getClientId());
            retireOldSecrets.accept(key);
            keys.replace(key, secret);
            notifier.credentialsChanged(List.of(key.value()));
            return withSecret(get(tenant, name), secret);
        });
    }

    /** Changes the admin role, the expiry, and whether the access keys are enabled. */
    public User update(TenantName tenant, UserName name, UserChange change) {
        return transactions.execute(_ -> {
            administratorGuard.lock();
            User user = getForUpdate(tenant, name);
            if (change.adminRole() != null) {
                jdbc.sql("update identity set admin_role = ? where identity_id = ?")
                        .params(change.adminRole().name(), id(user))
                        .update();
            }
            if (change.expires() != null) {
                jdbc.sql("update identity set expires = ?::timestamptz where identity_id = ?")
                        .param(change.expires().map(Timestamp::from).orElse(null))
                        .param(id(user))
                        .update();
            }
            if (change.enabled() != null) {
                keys.setUserEnabled(id(user), user.getClientId(), change.enabled());
            }
            if (user.getAdminRole() == AdminRole.ADMIN_ROLE_SUPER_ADMIN) {
                administratorGuard.requireRemainingAdministrator();
            }
            changes.identityChanged(id(user));
            return get(tenant, name);
        });
    }

    /** Returns the users of all tenants that have an admin role. */
    public Page<User> administrators(int limit) {
        return Page.of(
                jdbc.sql(UserRowMapper.SELECT + " and u.admin_role <> 'NONE' order by tenant.name, u.name limit ?")
                        .param(limit + 1)
                        .query(UserRowMapper::user)
                        .list(),
                limit,
                user -> user);
    }

    public User get(TenantName tenant, UserName name) {
        return jdbc.sql(UserRowMapper.SELECT + " and tenant.name = ? and upper(u.name) = upper(?)")
                .params(tenant.value(), name.value())
                .query(UserRowMapper::user)
                .optional()
                .orElseThrow(() -> unknown(tenant, name));
    }

    public Page<User> list(TenantName tenant, String after, int limit) {
        Page<User> page = new PageReader(transactions)
                .read(
                        jdbc.sql(UserRowMapper.SELECT
                                        + " and tenant.name = :tenant and u.name > :after order by u.name limit :limit")
                                .param("tenant", tenant.value())
                                .param("after", after)
                                .param("limit", limit + 1),
                        limit,
                        UserRowMapper::user);
        if (page.items().isEmpty()) {
            tenants.get(tenant);
        }
        return page;
    }

    /** Deletes the user with all its access keys and policies. */
    public void delete(TenantName tenant, UserName name) {
        transactions.executeWithoutResult(_ -> {
            administratorGuard.lock();
            User user = getForUpdate(tenant, name);
            changes.identityChanged(id(user));
            jdbc.sql("delete from identity where identity_id = ?")
                    .param(id(user))
                    .update();
            if (user.getAdminRole() == AdminRole.ADMIN_ROLE_SUPER_ADMIN) {
                administratorGuard.requireRemainingAdministrator();
            }
        });
    }

    /** Idempotent. */
    public User grant(TenantName tenant, UserName name, ShortPolicy policy) {
        return transactions.execute(_ -> {
            User user = getForUpdate(tenant, name);
            List<ShortPolicy> policies = user.getPoliciesList().stream()
                    .map(held -> new ShortPolicy(held.getAction(), held.getResource()))
                    .toList();
            if (!policies.contains(policy)) {
                if (!NewUser.isWithinLimits(
                        Stream.concat(policies.stream(), Stream.of(policy)).toList())) {
                    throw RefusalReason.LIMIT_EXCEEDED.failure(NewUser.POLICY_LIMITS + "; use wildcards");
                }
                insertPolicy(id(user), policy);
            }
            changes.identityChanged(id(user));
            return get(tenant, name);
        });
    }

    /** Idempotent. */
    public User revoke(TenantName tenant, UserName name, ShortPolicy policy) {
        return transactions.execute(_ -> {
            User user = getForUpdate(tenant, name);
            jdbc.sql("delete from inline_policy where identity_id = ? and short_action = ? and short_resource = ?")
                    .params(id(user), policy.action(), policy.resource())
                    .update();
            changes.identityChanged(id(user));
            return get(tenant, name);
        });
    }

    /** Returns the data with which a gateway verifies the signatures of an access key and authorizes its requests. */
    public Credential credential(ClientId clientId) {
        KeyRow key = jdbc.sql(UserRowMapper.SELECT_KEYS + " where access_key_id = ?")
                .param(clientId.value())
                .query(UserStore::keyRow)
                .optional()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("unknown client id " + clientId));
        if (key.unusedThisHour()) {
            keys.markUsed(clientId);
        }
        Credential.Builder credential = key.credential();
        if (credential.getUser().getRetiringSecrets() > 0) {
            credential.addAllRetiring(keys.retiring(clientId));
        }
        AuthorizationLookup.Details authorization = authorizationLookup.find(id(credential.getUser()));
        return credential
                .setClientSecret(keys.decrypt(clientId, key.secret()).value())
                .setPolicies(authorization.policies())
                .addAllTags(authorization.tags())
                .build();
    }

    /** What is read before further queries, so that a lookup never needs two connections at once. */
    private record KeyRow(Credential.Builder credential, EncryptedSecret secret, boolean unusedThisHour) {}

    private static KeyRow keyRow(ResultSet row, int index) throws SQLException {
        return new KeyRow(
                UserRowMapper.credential(row, index), UserRowMapper.secret(row), row.getBoolean("unused_this_hour"));
    }

    /** Locks the user and then reads it again, so that the number of its policies is current. */
    private User getForUpdate(TenantName tenant, UserName name) {
        jdbc.sql("select 1 from identity where identity_id = ? for update")
                .param(id(get(tenant, name)))
                .query(Integer.class)
                .list();
        return get(tenant, name);
    }

    /** Never replaces a document, which may deny something since it was edited. */
    private void insertPolicy(UUID user, ShortPolicy policy) {
        int inserted = jdbc.sql("""
                        insert into inline_policy (identity_id, name, document, short_action, short_resource)
                        values (?, ?, ?, ?, ?) on conflict do nothing""")
                .params(user, policy.name(), policy.document(), policy.action(), policy.resource())
                .update();
        if (inserted == 0) {
            throw RefusalReason.ALREADY_EXISTS.failure("the inline policy " + policy.name() + " for " + policy
                    + " exists and was edited: change or delete it in the console or with `aws iam`");
        }
    }

    private static UUID id(User user) {
        return UUID.fromString(user.getUserId());
    }

    private static UserWithSecret withSecret(User user, ClientSecret secret) {
        return UserWithSecret.newBuilder()
                .setUser(user)
                .setClientSecret(secret.value())
                .build();
    }

    private static ServiceFailure unknown(TenantName tenant, UserName name) {
        return RefusalReason.NOT_FOUND.failure("unknown user '" + name + "' of tenant '" + tenant + "'");
    }
}
