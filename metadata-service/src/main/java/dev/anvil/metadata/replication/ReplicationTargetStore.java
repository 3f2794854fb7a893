package dev.anvil.metadata.replication;

import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** The buckets of other stores that operators offer to tenants. Each tenant has its own names. */
@GlobalComponent
public final class ReplicationTargetStore {
    private static final int PAGE_SIZE = 1_000;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final SecretEncryptor encryptor;

    ReplicationTargetStore(
            @Global JdbcClient jdbc, @Global TransactionTemplate transactions, SecretEncryptor encryptor) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.encryptor = encryptor;
    }

    /** Creates or replaces a target. Running replications continue with the new key, but cannot change the address. */
    public void put(String tenant, BucketName name, ReplicationTarget target) {
        EncryptedSecret secret = encryptor.encrypt(AccessKeyStore.ownerOf(target.accessKey()), target.secretKey());
        transactions.executeWithoutResult(_ -> {
            long id = jdbc.sql("""
                            insert into replication_target (
                                tenant_id, name, endpoint, target_bucket, region, access_key_id, secret, secret_key_id,
                                same_version_ids)
                            select tenant_id, ?, ?, ?, ?, ?, ?, ?, ? from tenant where name = ?
                            on conflict (tenant_id, name) do update set
                                endpoint = excluded.endpoint, target_bucket = excluded.target_bucket,
                                region = excluded.region, access_key_id = excluded.access_key_id,
                                secret = excluded.secret, secret_key_id = excluded.secret_key_id,
                                same_version_ids = excluded.same_version_ids
                            returning target_id""")
                    .params(
                            name.value(),
                            target.endpoint().toString(),
                            target.bucket(),
                            target.region(),
                            target.accessKey(),
                            secret.ciphertext(),
                            secret.keyId(),
                            target.sameVersionIds(),
                            tenant)
                    .query(Long.class)
                    .optional()
                    .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("unknown tenant '" + tenant + "'"));
            requireUnused(id, name, target.url(), "get another address");
            jdbc.sql("""
                            update replication r set
                                region = t.region, access_key_id = t.access_key_id, secret = t.secret,
                                secret_key_id = t.secret_key_id, same_version_ids = t.same_version_ids
                            from replication_target t where t.target_id = ? and r.target_id = t.target_id
                            """).param(id).update();
        });
    }

    /** Disabled rules that name the target are deleted with it. */
    public void delete(String tenant, BucketName name) {
        transactions.executeWithoutResult(_ -> {
            long id = jdbc.sql("""
                            select target_id from replication_target t join tenant o using (tenant_id)
                            where o.name = ? and t.name = ? for update of t""")
                    .params(tenant, name.value())
                    .query(Long.class)
                    .optional()
                    .orElseThrow(() -> RefusalReason.NOT_FOUND.failure(
                            "tenant '" + tenant + "' has no replication target '" + name + "'"));
            requireUnused(id, name, "", "be deleted");
            jdbc.sql("delete from replication_target where target_id = ?")
                    .param(id)
                    .update();
        });
    }

    private void requireUnused(long id, BucketName name, String permittedUrl, String change) {
        Optional<String> bucket =
                jdbc.sql("""
                        select b.name from replication r join bucket b using (bucket_id)
                        where target_id = ? and endpoint || '/' || target_bucket <> ? limit 1
                        """).params(id, permittedUrl).query(String.class).optional();
        if (bucket.isPresent()) {
            throw ServiceFailure.invalid("target '" + name + "' cannot " + change
                    + " while a bucket is replicated to it: run `anvil admin replications delete " + bucket.get()
                    + " --to " + name + "` first");
        }
    }

    public Page<TenantReplicationTarget> list(String afterTenant, String afterName) {
        List<TenantReplicationTarget> found = jdbc.sql("""
                        select t.*, o.name as tenant from replication_target t join tenant o using (tenant_id)
                        where (o.name, t.name) > (?, ?) order by o.name, t.name limit ?""")
                .params(afterTenant, afterName, PAGE_SIZE + 1)
                .query((row, _) -> TenantReplicationTarget.newBuilder()
                        .setTenant(row.getString("tenant"))
                        .setName(row.getString("name"))
                        .setTarget(BucketReplicationStore.withoutSecret(row))
                        .build())
                .list();
        return Page.of(found, PAGE_SIZE, entry -> entry);
    }
}
