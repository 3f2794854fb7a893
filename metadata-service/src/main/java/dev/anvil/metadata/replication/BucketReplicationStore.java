package dev.anvil.metadata.replication;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.queue.ReplicationRules;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.EncryptedSecret;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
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
        return Objects.requireNonNull(transactions.execute(_ -> {
            Bucket bucket = buckets.lock(name);
            store(bucket.id(), target, prefixes.isEmpty() ? List.of("") : prefixes);
            updateRegion(bucket);
            Replication stored = select(bucket, target.url());
            if (!versionsOf(bucket.region()).startReplication(bucket.id(), stored.id(), restores)) {
                throw withoutVersioning(name);
            }
            return stored;
        }));
    }

    /** Replaces the tenant's replications of a bucket. One whose filters stay the same continues where it is. */
    public void putRules(BucketName name, BucketId id, ReplicationRules rules) {
        requireFew(rules.rules().stream().map(ReplicationRules.Rule::prefix).toList());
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
            for (int position = 0; position < rules.rules().size(); position++) {
                store(bucket, position, rules.role(), rules.rules().get(position));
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
                        rule.enabled(),
                        rule.priority(),
                        rule.prefix(),
                        rule.deleteMarkers(),
                        role,
                        rule.xml(),
                        bucket.tenant().value(),
                        rule.target())
                .update();
        if (stored == 0) {
            throw RefusalReason.INVALID_REQUEST.failure("the owner of the bucket has no replication target '"
                    + rule.target() + "': an operator defines it with `anvil admin replications targets create`");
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
            String role = "";
            List<ReplicationRules.Rule> rules = new ArrayList<>();
            while (rows.next()) {
                role = rows.getString("role");
                rules.add(new ReplicationRules.Rule(
                        rows.getString("name"),
                        rows.getBoolean("enabled"),
                        rows.getInt("priority"),
                        rows.getString("prefix"),
                        rows.getBoolean("delete_markers"),
                        rows.getString("xml")));
            }
            return new ReplicationRules(role, rules);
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

    private Replication select(Bucket bucket, String selector) {
        List<Replication> all = allOf(bucket);
        if (all.isEmpty()) {
            throw RefusalReason.NOT_FOUND.failure("bucket '" + bucket.name() + "' is not replicated");
        }
        String given = StringUtils.trimTrailingCharacter(selector, '/');
        Set<String> spellings = Set.of(given, given + "/" + bucket.name());
        List<Replication> found = all.stream()
                .filter(each -> selector.isEmpty() || spellings.contains(each.selector()))
                .toList();
        if (found.size() != 1) {
            throw ServiceFailure.invalid("bucket '" + bucket.name() + "' "
                    + (found.isEmpty() ? "is not replicated to '" + selector + "'" : "has several replications")
                    + ": choose one of "
                    + all.stream().map(Replication::selector).sorted().toList() + " with --to");
        }
        return found.getFirst();
    }

    private List<Replication> allOf(Bucket bucket) {
        return jdbc.sql(SELECT + "where bucket_id = ?")
                .param(bucket.id().value())
                .query((row, _) -> replication(row, ""))
                .list();
    }

    /** A page exceeds the limit by the remaining replications of its last bucket. */
    public Page<Replication> list(String after, int limit) {
        List<Replication> found = jdbc.sql("select * from (" + SELECT
                        + "where b.name > ? order by b.name fetch first (?) rows with ties) as page"
                        + " order by name, endpoint, target_bucket, target_name")
                .params(after, limit)
                .query((row, _) -> replication(row, ""))
                .list();
        return new Page<>(found, found.size() >= limit);
    }

    /** Returns the progress if this process serves the region of the bucket. */
    public Optional<ReplicationProgress> progress(Replication replication) {
        return versions.filter(_ -> replication.region().equals(ownRegion))
                .flatMap(regional -> regional.progress(replication.bucketId(), replication.id()));
    }

    /** Returns the replication with the secret of its target. */
    public Replication getWithSecret(BucketId bucket, long id) {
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
        List<String> prefixes = List.of((String[]) row.getArray("prefixes").getArray());
        return new Replication(
                new BucketId(row.getObject("bucket_id", UUID.class)),
                row.getLong("replication_id"),
                new BucketName(row.getString("name")),
                new RegionName(row.getString("own_region")),
                target(row, secret),
                row.getString("target_name"),
                prefixes.contains("") ? List.of() : prefixes);
    }

    static ReplicationTarget target(ResultSet row, String secret) throws SQLException {
        return new ReplicationTarget(
                URI.create(row.getString("endpoint")),
                row.getString("target_bucket"),
                row.getString("region"),
                row.getString("access_key_id"),
                secret,
                row.getBoolean("same_version_ids"));
    }
}
