package dev.anvil.metadata.replication;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.net.URI;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** The replications of all buckets, in the global database. The secrets of their targets are encrypted. */
@GlobalComponent
public final class BucketReplicationStore {
    private static final String SELECT = """
            select r.*, b.name, b.region as own_region from replication r join bucket b using (bucket_id)
            """;

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final BucketStore buckets;
    private final SecretEncryptor encryptor;
    private final RegionName ownRegion;
    private final Optional<VersionReplicationQueue> versions;

    BucketReplicationStore(
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            BucketStore buckets,
            SecretEncryptor encryptor,
            RegionName ownRegion,
            Optional<VersionReplicationQueue> versions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.buckets = buckets;
        this.encryptor = encryptor;
        this.ownRegion = ownRegion;
        this.versions = versions;
    }

    /**
     * Stores the target before the replication starts in the region, so that all versions are copied to the new target.
     * An interrupted call must be repeated.
     *
     * @param restores whether existing versions return to the target if they were deleted there for good
     */
    public Replication put(BucketName name, ReplicationTarget target, boolean restores) {
        transactions.executeWithoutResult(_ -> {
            Bucket bucket = buckets.lock(name);
            if (bucket.versioning() != Versioning.ENABLED) {
                throw withoutVersioning(name);
            }
            var _ = versionsOf(bucket.region());
            store(bucket.id(), target);
        });
        Optional<Replication> started = Objects.requireNonNull(transactions.execute(_ -> {
            Replication stored = lock(name);
            return versionsOf(stored.region()).startReplication(stored.id(), restores)
                    ? Optional.of(stored)
                    : Optional.empty();
        }));
        return started.orElseThrow(() -> {
            delete(name);
            return withoutVersioning(name);
        });
    }

    /**
     * Locks the bucket until the end of the transaction. Otherwise a comparison of the databases could start a
     * replication in the region that is deleted at the same time.
     */
    private Replication lock(BucketName name) {
        var _ = buckets.lock(name);
        return get(name);
    }

    private static ServiceFailure withoutVersioning(BucketName name) {
        return RefusalReason.INVALID_BUCKET_STATE.failure(
                "bucket '" + name + "' has no versioning, which replication requires: enable it first");
    }

    private void store(BucketId bucket, ReplicationTarget target) {
        EncryptedSecret secret = encryptor.encrypt(AccessKeyStore.ownerOf(target.accessKey()), target.secretKey());
        jdbc.sql("""
                        insert into replication (
                            bucket_id, endpoint, target_bucket, region, access_key_id, secret, secret_key_id,
                            same_version_ids)
                        values (?, ?, ?, ?, ?, ?, ?, ?)
                        on conflict (bucket_id) do update set
                            endpoint = excluded.endpoint, target_bucket = excluded.target_bucket,
                            region = excluded.region, access_key_id = excluded.access_key_id, secret = excluded.secret,
                            secret_key_id = excluded.secret_key_id, same_version_ids = excluded.same_version_ids""")
                .params(
                        bucket.value(),
                        target.endpoint().toString(),
                        target.bucket(),
                        target.region(),
                        target.accessKey(),
                        secret.ciphertext(),
                        secret.keyId(),
                        target.sameVersionIds())
                .update();
    }

    /** Versions that were not copied yet will not be. */
    public void delete(BucketName name) {
        Replication deleted = Objects.requireNonNull(transactions.execute(_ -> {
            Replication replication = lock(name);
            versionsOf(replication.region()).stopReplication(replication.id());
            jdbc.sql("delete from replication where bucket_id = ?")
                    .param(replication.id().value())
                    .update();
            return replication;
        }));
        versionsOf(deleted.region()).deleteQueue(deleted.id());
    }

    public Replication get(BucketName name) {
        return jdbc.sql(SELECT + "where b.name = ?")
                .param(name.value())
                .query((row, _) -> replication(row, ""))
                .optional()
                .orElseThrow(
                        () -> RefusalReason.NOT_FOUND.failure("bucket '" + name + "' is not replicated, or unknown"));
    }

    public Page<Replication> list(String after, int limit) {
        List<Replication> found = jdbc.sql(SELECT + "where b.name > ? order by b.name limit ?")
                .params(after, limit + 1)
                .query((row, _) -> replication(row, ""))
                .list();
        return Page.of(found, limit, replication -> replication);
    }

    /** Returns the progress if this process serves the region of the bucket. */
    public Optional<ReplicationProgress> progress(Replication replication) {
        return versions.filter(_ -> replication.region().equals(ownRegion))
                .flatMap(regional -> regional.progress(replication.id()));
    }

    /** Returns the replication with the secret of its target. */
    public Replication getWithSecret(BucketId bucket) {
        return jdbc.sql(SELECT + "where bucket_id = ?")
                .param(bucket.value())
                .query((row, _) -> {
                    EncryptedSecret secret =
                            new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret"));
                    return replication(
                            row, encryptor.decrypt(AccessKeyStore.ownerOf(row.getString("access_key_id")), secret));
                })
                .optional()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the bucket is not replicated"));
    }

    private VersionReplicationQueue versionsOf(RegionName region) {
        return versions.filter(_ -> region.equals(ownRegion))
                .orElseThrow(() -> ServiceFailure.invalid(
                        "the bucket is in region '" + region + "': use the administration API of that region"));
    }

    private static Replication replication(ResultSet row, String secret) throws SQLException {
        return new Replication(
                new BucketId(row.getObject("bucket_id", UUID.class)),
                new BucketName(row.getString("name")),
                new RegionName(row.getString("own_region")),
                target(row, secret));
    }

    private static ReplicationTarget target(ResultSet row, String secret) throws SQLException {
        return new ReplicationTarget(
                URI.create(row.getString("endpoint")),
                row.getString("target_bucket"),
                row.getString("region"),
                row.getString("access_key_id"),
                secret,
                row.getBoolean("same_version_ids"));
    }
}
