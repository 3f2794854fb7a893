package dev.anvil.metadata.replication;

import dev.anvil.admin.v1.Replication;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.metadata.v1.ReplicationRules;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/**
 * The replications of all buckets, in the global database. The secrets of their targets are encrypted. Operators create
 * replications with an address and a key. Tenants create them with rules that name their targets, and cannot change
 * those of operators.
 */
@GlobalComponent
public final class BucketReplicationStore {
    /** Each commit adds a row for each replication, and compares its key with the prefixes. */
    private static final int MAX_REPLICATIONS = 10;

    private static final int MAX_PREFIXES = 100;
    private static final int MAX_PREFIX_BYTES = 8 * 1024;
    private static final int MAX_WAIT_SECONDS = 5;
    private static final String NEW_ID = "(1 + random() * 1e15)::bigint";
    private static final String SELECT = """
            select r.*, b.name, b.region as own_region, coalesce(t.name, '') as target_name,
                array(select f ->> 'prefix' from jsonb_array_elements(r.filters) f) as prefixes
            from replication r join bucket b using (bucket_id) left join replication_target t using (target_id)
            """;

    /** Changes of rules wait here, because each one that waits for its bucket occupies a connection to the database. */
    private final Lock ruleChanges = new ReentrantLock(true);

    /** A replication with the ids that only the catalogue knows. */
    private record Stored(BucketId bucket, long id, Replication replication) {
        /** Returns the text by which an operator selects it among the replications of its bucket. */
        String selector() {
            var target = replication.getTarget();
            return replication.getTargetName().isEmpty()
                    ? target.getEndpoint() + "/" + target.getBucket()
                    : replication.getTargetName();
        }
    }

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
     * Adds an operator's replication, or replaces the one to the same target. All versions are copied.
     *
     * @param prefixes empty for all keys
     * @param restores whether existing versions return to the target if they were deleted there for good
     */
    public Replication put(BucketName name, ReplicationTarget target, List<String> prefixes, boolean restores) {
        requireFew(prefixes);
        return withProgress(Objects.requireNonNull(transactions.execute(_ -> {
            Bucket bucket = buckets.lock(name);
            store(bucket.id(), target, prefixes.isEmpty() ? List.of("") : prefixes);
            updateRegion(bucket);
            Stored stored = select(bucket, target.url());
            if (!versionsOf(bucket.region()).startReplication(bucket.id(), stored.id(), restores)) {
                throw withoutVersioning(name);
            }
            return stored;
        })));
    }

    /** Replaces the tenant's replications of a bucket. One whose filters stay the same continues where it is. */
    public void putRules(BucketName name, BucketId id, ReplicationRules rules) {
        requireFew(rules.getRulesList().stream()
                .map(ReplicationRules.Rule::getPrefix)
                .toList());
        try {
            if (!ruleChanges.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw RefusalReason.CONFLICT.failure("other requests are changing replication rules: try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the service is stopping", e);
        }
        try {
            replaceRules(name, id, rules);
        } finally {
            ruleChanges.unlock();
        }
    }

    private void replaceRules(BucketName name, BucketId id, ReplicationRules rules) {
        change(name, bucket -> {
            if (!bucket.id().equals(id)) {
                throw RefusalReason.NO_SUCH_BUCKET.failure("unknown bucket '" + name + "'");
            }
            jdbc.sql("delete from replication_rule where bucket_id = ?")
                    .param(id.value())
                    .update();
            for (int position = 0; position < rules.getRulesCount(); position++) {
                store(bucket, position, rules.getRole(), rules.getRules(position));
            }
            applyRules(id);
        });
    }

    private void store(Bucket bucket, int position, String role, ReplicationRules.Rule rule) {
        int stored = jdbc.sql("""
                        insert into replication_rule (
                            bucket_id, position, target_id, enabled, priority, prefix, delete_markers, role, xml)
                        select ?, ?, target_id, ?, ?, ?, ?, ?, ? from replication_target
                        where tenant_id = ? and name = ? for share""")
                .params(
                        bucket.id().value(),
                        position,
                        rule.getEnabled(),
                        rule.getPriority(),
                        rule.getPrefix(),
                        rule.getDeleteMarkers(),
                        role,
                        rule.getXml(),
                        bucket.tenant().value(),
                        rule.getTarget())
                .update();
        if (stored == 0) {
            throw RefusalReason.INVALID_REQUEST.failure("the owner of the bucket has no replication target '"
                    + rule.getTarget() + "': an operator defines it with `anvil admin replications targets create`");
        }
    }

    private void applyRules(BucketId bucket) {
        jdbc.sql("""
                        with chosen as (
                            select target_id, jsonb_agg(
                                jsonb_build_object('prefix', prefix, 'deleteMarkers', delete_markers)
                                order by priority desc, position) as filters
                            from replication_rule where bucket_id = :bucket and enabled group by target_id),
                        stopped as (
                            delete from replication where bucket_id = :bucket and target_id is not null
                                and target_id not in (select target_id from chosen))
                        insert into replication (
                            bucket_id, replication_id, target_id, filters, endpoint, target_bucket, region,
                            access_key_id, secret, secret_key_id, same_version_ids)
                        select :bucket, %s, target_id, filters, endpoint, target_bucket, region,
                            access_key_id, secret, secret_key_id, same_version_ids
                        from chosen join replication_target using (target_id)
                        on conflict (target_id, bucket_id) do update set filters = excluded.filters
                        """.formatted(NEW_ID)).param("bucket", bucket.value()).update();
    }

    public ReplicationRules rules(BucketId bucket) {
        return jdbc.sql("""
                        select r.*, t.name from replication_rule r join replication_target t using (target_id)
                        where bucket_id = ? order by position""").param(bucket.value()).query(rows -> {
            ReplicationRules.Builder rules = ReplicationRules.newBuilder();
            while (rows.next()) {
                rules.setRole(rows.getString("role"))
                        .addRulesBuilder()
                        .setTarget(rows.getString("name"))
                        .setEnabled(rows.getBoolean("enabled"))
                        .setPriority(rows.getInt("priority"))
                        .setPrefix(rows.getString("prefix"))
                        .setDeleteMarkers(rows.getBoolean("delete_markers"))
                        .setXml(rows.getString("xml"));
            }
            return rules.build();
        });
    }

    /** Makes a change that may stop replications. */
    private void change(BucketName name, Consumer<Bucket> change) {
        Bucket changed = Objects.requireNonNull(transactions.execute(_ -> {
            Bucket bucket = buckets.lock(name);
            change.accept(bucket);
            updateRegion(bucket);
            return bucket;
        }));
        versionsOf(changed.region()).deleteQueue(changed.id());
    }

    /**
     * The caller has locked the bucket. If its transaction does not commit, the next change or the comparison of the
     * databases corrects the region.
     */
    private void updateRegion(Bucket bucket) {
        int count = allOf(bucket).size();
        if (count > MAX_REPLICATIONS) {
            throw ServiceFailure.invalid("bucket '" + bucket.name() + "' would have " + count
                    + " replications, but at most " + MAX_REPLICATIONS + " are allowed");
        }
        String replications = jdbc.sql(
                        "select " + RegionalDatabase.REPLICATIONS + " from replication where bucket_id = ?")
                .param(bucket.id().value())
                .query(String.class)
                .single();
        if ((count > 0 && bucket.versioning() != Versioning.ENABLED)
                || !versionsOf(bucket.region()).setReplications(bucket.id(), replications)) {
            throw withoutVersioning(bucket.name());
        }
    }

    private static void requireFew(List<String> prefixes) {
        int bytes = String.join("", prefixes).getBytes(StandardCharsets.UTF_8).length;
        if (prefixes.size() > MAX_PREFIXES || bytes > MAX_PREFIX_BYTES) {
            throw ServiceFailure.invalid("at most " + MAX_PREFIXES + " rules or prefixes with " + MAX_PREFIX_BYTES
                    + " bytes in all are allowed, not " + prefixes.size() + " with " + bytes);
        }
    }

    private static ServiceFailure withoutVersioning(BucketName name) {
        return RefusalReason.INVALID_BUCKET_STATE.failure(
                "bucket '" + name + "' has no versioning, which replication requires: enable it first");
    }

    private void store(BucketId bucket, ReplicationTarget target, List<String> prefixes) {
        EncryptedSecret secret = encryptor.encrypt(AccessKeyStore.ownerOf(target.accessKey()), target.secretKey());
        jdbc.sql("""
                        insert into replication (
                            bucket_id, endpoint, target_bucket, region, access_key_id, secret, secret_key_id,
                            same_version_ids, replication_id, filters)
                        select ?, ?, ?, ?, ?, ?, ?, ?, %s,
                            jsonb_agg(jsonb_build_object('prefix', prefix, 'deleteMarkers', true))
                        from unnest(?::text[]) as prefix
                        on conflict (bucket_id, endpoint, target_bucket) where target_id is null do update set
                            filters = excluded.filters,
                            region = excluded.region, access_key_id = excluded.access_key_id, secret = excluded.secret,
                            secret_key_id = excluded.secret_key_id, same_version_ids = excluded.same_version_ids
                        """.formatted(NEW_ID))
                .params(
                        bucket.value(),
                        target.endpoint().toString(),
                        target.bucket(),
                        target.region(),
                        target.accessKey(),
                        secret.ciphertext(),
                        secret.keyId(),
                        target.sameVersionIds(),
                        prefixes.toArray(String[]::new))
                .update();
    }

    /**
     * Stops a replication, and removes its rules. Versions that were not copied yet will not be.
     *
     * @param selector the URL or the name of the target; may be empty if the bucket has only one
     */
    public void delete(BucketName name, String selector) {
        change(
                name,
                bucket -> jdbc.sql("""
                        with stopped as (
                            delete from replication where bucket_id = ? and replication_id = ?
                            returning bucket_id, target_id)
                        delete from replication_rule where (bucket_id, target_id) in (table stopped)""")
                        .params(bucket.id().value(), select(bucket, selector).id())
                        .update());
    }

    private Stored select(Bucket bucket, String selector) {
        List<Stored> all = allOf(bucket);
        if (all.isEmpty()) {
            throw RefusalReason.NOT_FOUND.failure("bucket '" + bucket.name() + "' is not replicated");
        }
        String given = StringUtils.trimTrailingCharacter(selector, '/');
        Set<String> spellings = Set.of(given, given + "/" + bucket.name());
        List<Stored> found = all.stream()
                .filter(each -> selector.isEmpty() || spellings.contains(each.selector()))
                .toList();
        if (found.size() != 1) {
            throw ServiceFailure.invalid("bucket '" + bucket.name() + "' "
                    + (found.isEmpty() ? "is not replicated to '" + selector + "'" : "has several replications")
                    + ": choose one of "
                    + all.stream().map(Stored::selector).sorted().toList() + " with --to");
        }
        return found.getFirst();
    }

    private List<Stored> allOf(Bucket bucket) {
        return jdbc.sql(SELECT + "where bucket_id = ?")
                .param(bucket.id().value())
                .query(BucketReplicationStore::stored)
                .list();
    }

    /** A page exceeds the limit by the remaining replications of its last bucket. */
    public Page<Replication> list(String after, int limit) {
        List<Stored> found = jdbc.sql("select * from (" + SELECT
                        + "where b.name > ? order by b.name fetch first (?) rows with ties) as page"
                        + " order by name, endpoint, target_bucket, target_name")
                .params(after, limit)
                .query(BucketReplicationStore::stored)
                .list();
        return new Page<>(found.stream().map(this::withProgress).toList(), found.size() >= limit);
    }

    /** Adds the progress if this process serves the region of the bucket. */
    private Replication withProgress(Stored stored) {
        Replication.Builder replication = stored.replication().toBuilder();
        versions.filter(_ -> replication.getRegion().equals(ownRegion.value()))
                .flatMap(regional -> regional.progress(stored.bucket(), stored.id()))
                .ifPresent(replication::setProgress);
        return replication.build();
    }

    /** Returns the target of a replication, and the name of its bucket. */
    public dev.anvil.admin.v1.ReplicationTarget targetWithSecret(BucketId bucket, long id) {
        // Waits for a change that has started in the region, and is not committed here yet.
        jdbc.sql("select 1 from bucket where bucket_id = ? for share")
                .param(bucket.value())
                .query(Integer.class)
                .list();
        return jdbc.sql(SELECT + "where bucket_id = ? and replication_id = ?")
                .params(bucket.value(), id)
                .query((row, _) -> {
                    EncryptedSecret secret =
                            new EncryptedSecret(row.getString("secret_key_id"), row.getBytes("secret"));
                    return withoutSecret(row)
                            .setSecretKey(
                                    encryptor.decrypt(AccessKeyStore.ownerOf(row.getString("access_key_id")), secret))
                            .setSourceBucket(row.getString("name"))
                            .build();
                })
                .optional()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the bucket is not replicated"));
    }

    private VersionReplicationQueue versionsOf(RegionName region) {
        return versions.filter(_ -> region.equals(ownRegion))
                .orElseThrow(() -> ServiceFailure.invalid(
                        "the bucket is in region '" + region + "': use the administration API of that region"));
    }

    private static Stored stored(ResultSet row, int index) throws SQLException {
        List<String> prefixes = List.of((String[]) row.getArray("prefixes").getArray());
        Replication replication = Replication.newBuilder()
                .setBucket(row.getString("name"))
                .setRegion(row.getString("own_region"))
                .setTarget(withoutSecret(row))
                .setTargetName(row.getString("target_name"))
                .addAllPrefixes(prefixes.contains("") ? List.of() : prefixes)
                .build();
        return new Stored(
                new BucketId(row.getObject("bucket_id", UUID.class)), row.getLong("replication_id"), replication);
    }

    static dev.anvil.admin.v1.ReplicationTarget.Builder withoutSecret(ResultSet row) throws SQLException {
        return dev.anvil.admin.v1.ReplicationTarget.newBuilder()
                .setEndpoint(row.getString("endpoint"))
                .setBucket(row.getString("target_bucket"))
                .setRegion(row.getString("region"))
                .setAccessKey(row.getString("access_key_id"))
                .setSameVersionIds(row.getBoolean("same_version_ids"));
    }
}
