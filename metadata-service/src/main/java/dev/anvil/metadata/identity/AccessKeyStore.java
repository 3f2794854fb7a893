package dev.anvil.metadata.identity;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.metadata.v1.RetiringSecret;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The access keys of users and their encrypted secrets. The current secret is stored with its access key, older ones
 * in a separate table until they expire.
 */
@GlobalComponent
public final class AccessKeyStore {
    /** The number of older secrets that are accepted at the same time. */
    private static final int MAX_RETIRING = 4;

    private static final int REENCRYPTION_BATCH = 200;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final SecretEncryptor encryptor;

    AccessKeyStore(@Global JdbcClient jdbc, @Global TransactionTemplate transactions, SecretEncryptor encryptor) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.encryptor = encryptor;
    }

    public void insert(UUID user, ClientId id, ClientSecret secret, Instant created) {
        EncryptedSecret encrypted = encrypt(id.value(), secret.value());
        jdbc.sql("""
                        insert into access_key (access_key_id, user_id, secret, secret_key_id, enabled, created)
                        values (?, ?, ?, ?, true, ?)""")
                .params(id.value(), user, encrypted.ciphertext(), encrypted.keyId(), Timestamp.from(created))
                .update();
    }

    /**
     * Disables all access keys of a user, or enables its main one and those that were disabled in this way. Keys that
     * were disabled one by one stay disabled, because their secrets may have leaked.
     *
     * @param mainKey the access key whose status is shown as that of the user
     */
    public void setUserEnabled(UUID user, String mainKey, boolean enabled) {
        if (enabled) {
            jdbc.sql("""
                            update access_key set enabled = true, disabled_with_user = false
                            where user_id = ? and (disabled_with_user or access_key_id = ?)""").params(user, mainKey).update();
        } else {
            jdbc.sql("update access_key set enabled = false, disabled_with_user = true where user_id = ? and enabled")
                    .param(user)
                    .update();
        }
    }

    public ClientSecret decrypt(ClientId id, EncryptedSecret secret) {
        return new ClientSecret(encryptor.decrypt(ownerOf(id.value()), secret));
    }

    public void replace(ClientId id, ClientSecret secret) {
        store("access_key", "access_key_id", id.value(), id.value(), encrypt(id.value(), secret.value()));
    }

    public void removeRetiring(ClientId id) {
        jdbc.sql("delete from retiring_secret where access_key_id = ?")
                .param(id.value())
                .update();
    }

    /**
     * Stores the current secret as an older one, which is accepted until {@code overlap} has passed. The expiry of
     * other older secrets does not change.
     */
    public void retire(ClientId id, Duration overlap) {
        jdbc.sql("delete from retiring_secret where access_key_id = ? and retires <= now()")
                .param(id.value())
                .update();
        if (retiring(id).size() >= MAX_RETIRING) {
            throw RefusalReason.LIMIT_EXCEEDED.failure("access key " + id + " has " + (MAX_RETIRING + 1)
                    + " valid secrets, which is the maximum; wait until one expires, or reset the secret of the user");
        }
        jdbc.sql("""
                        insert into retiring_secret (access_key_id, secret, secret_key_id, retires)
                        select access_key_id, secret, secret_key_id, now() + ? * interval '1 second'
                        from access_key where access_key_id = ?""").params(overlap.toSeconds(), id.value()).update();
    }

    public List<RetiringSecret> retiring(ClientId id) {
        return jdbc.sql("""
                        select secret, secret_key_id, retires from retiring_secret
                        where access_key_id = ? and retires > now() order by secret_number desc""")
                .param(id.value())
                .query((row, _) -> {
                    var secret = new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret"));
                    return RetiringSecret.newBuilder()
                            .setClientSecret(decrypt(id, secret).value())
                            .setRetiresMillis(MessageColumns.millis(row, "retires"))
                            .build();
                })
                .list();
    }

    /**
     * Records that an access key is in use, at most once an hour. The request does not wait for the standbys, whose
     * disks may be asleep, so this must not be a part of a transaction.
     */
    public void markUsed(ClientId id) {
        jdbc.sql("""
                        update access_key set last_used = date_trunc('hour', now())
                        where access_key_id = ? and last_used is distinct from date_trunc('hour', now())
                            and set_config('synchronous_commit', 'local', true) = 'local'""").param(id.value()).update();
    }

    /** Returns the number of secrets per encryption key. */
    public Map<String, Long> countByKey() {
        Map<String, Long> counts = new TreeMap<>();
        jdbc.sql("""
                        select secret_key_id, count(*) as secrets from (
                            select secret_key_id from access_key
                            union all select secret_key_id from retiring_secret
                            union all select secret_key_id from replication
                            union all select secret_key_id from replication_target) as all_secrets
                        group by secret_key_id""")
                .query((row, _) -> counts.put(row.getString(1), row.getLong(2)))
                .list();
        return counts;
    }

    /**
     * Re-encrypts all secrets that do not use the first key, including those of replications. Several processes may run
     * this at the same time, and it may be interrupted.
     */
    public long reencrypt() {
        return reencrypt("access_key", "access_key_id")
                + reencrypt("retiring_secret", "secret_number")
                // Targets come first, because new replications copy their secrets.
                + reencrypt("replication_target", "target_id")
                + reencrypt("replication", "secret_number");
    }

    private long reencrypt(String table, String keyColumn) {
        long changed = 0;
        int batch;
        do {
            batch = transactions.execute(_ -> reencryptBatch(table, keyColumn));
            changed += batch;
        } while (batch > 0);
        return changed;
    }

    private record StoredSecret(Object row, String accessKey, EncryptedSecret secret) {}

    private int reencryptBatch(String table, String keyColumn) {
        List<StoredSecret> secrets = jdbc.sql("select " + keyColumn
                        + " as row, access_key_id, secret, secret_key_id from " + table
                        + " where secret_key_id <> ? order by access_key_id limit ? for update skip locked")
                .params(encryptor.keyId(), REENCRYPTION_BATCH)
                .query((result, _) -> new StoredSecret(
                        result.getObject("row"),
                        result.getString("access_key_id"),
                        new EncryptedSecret(result.getString("secret_key_id"), result.getBytes("secret"))))
                .list();
        for (StoredSecret secret : secrets) {
            String plaintext = encryptor.decrypt(ownerOf(secret.accessKey()), secret.secret());
            store(table, keyColumn, secret.row(), secret.accessKey(), encrypt(secret.accessKey(), plaintext));
        }
        return secrets.size();
    }

    private void store(String table, String keyColumn, Object row, String accessKey, EncryptedSecret secret) {
        jdbc.sql("update " + table + " set secret = ?, secret_key_id = ? where access_key_id = ? and " + keyColumn
                        + " = ?")
                .params(secret.ciphertext(), secret.keyId(), accessKey, row)
                .update();
    }

    private EncryptedSecret encrypt(String accessKey, String secret) {
        return encryptor.encrypt(ownerOf(accessKey), secret);
    }

    /** Returns the owner that the secret of an access key is encrypted for. */
    public static String ownerOf(String accessKey) {
        return "access key " + accessKey;
    }
}
