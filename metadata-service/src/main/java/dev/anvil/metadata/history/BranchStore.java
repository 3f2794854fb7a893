package dev.anvil.metadata.history;

import dev.anvil.api.v1.Branch;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.metadata.bucket.BranchSettings;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.bucket.RegionalBucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Creates and deletes branches, which are buckets that begin with the state of another one, and staging buckets, which
 * have no name. The regional row of a branch expires unless its name was stored, and its expiry stays set until the
 * name is deleted. So the background completes what a crash interrupts.
 */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class BranchStore {
    private static final Logger LOG = LoggerFactory.getLogger(BranchStore.class);
    private static final int MAX_EXPIRED = 100;
    private static final Duration STAGING_LEASE = Duration.ofMinutes(5);

    /** The names of the branch and of its base are in the global database. */
    private record BranchRow(BucketId id, BucketId base, Branch.Builder withoutNames) {}

    private final RegionalDatabase database;
    private final RegionalBucketStore regionalBuckets;
    private final BucketStore buckets;
    private final TransactionTemplate globalTransactions;

    public BranchStore(
            RegionalDatabase database,
            RegionalBucketStore regionalBuckets,
            BucketStore buckets,
            @Global TransactionTemplate globalTransactions) {
        this.database = database;
        this.regionalBuckets = regionalBuckets;
        this.buckets = buckets;
        this.globalTransactions = globalTransactions;
    }

    /** @param check can refuse the branch when it holds its rows, but before clients can see it */
    public Branch create(
            Bucket base,
            @Nullable PointInTime at,
            BucketName name,
            @Nullable Duration lifetime,
            @Nullable Long quota,
            Runnable check) {
        if (lifetime != null && (!lifetime.isPositive() || lifetime.compareTo(HistorySettings.MAX_RETENTION) > 0)) {
            throw ServiceFailure.invalid("a branch must expire within the next 10 years, or never");
        }
        if (quota != null && quota < 0) {
            throw ServiceFailure.invalid("the quota of a branch cannot be negative: " + quota);
        }
        // The name appears only with the quota and the real expiry, so nothing is written to a branch without them.
        BucketId branch = globalTransactions.execute(_ -> createBucket(base, at, name, lifetime, quota, check));
        return describe(branch).orElseThrow(RefusalReason.NO_SUCH_BUCKET::failure);
    }

    private BucketId createBucket(
            Bucket base,
            @Nullable PointInTime at,
            BucketName name,
            @Nullable Duration lifetime,
            @Nullable Long quota,
            Runnable check) {
        Bucket branch = buckets.create(
                new NewBucket(name, base.tenant(), base.region(), BranchSettings.of(base)),
                created -> database.call(
                        "select create_branch(?, ?, ?)",
                        base.id().value(),
                        SqlValues.pointInTime(at),
                        created.id().value()),
                refused -> delete(refused.id()));
        try {
            check.run();
        } catch (ServiceFailure refusal) {
            delete(branch.id());
            throw refusal;
        }
        if (quota != null && quota >= 0) {
            var _ = buckets.setQuota(name, _ -> new Quota(quota, null));
        }
        int _ = database.statement(
                jdbc -> jdbc.sql("update bucket set expires = now() + ?::interval where bucket_id = ? and not closed")
                        .param(SqlValues.interval(lifetime))
                        .param(branch.id().value())
                        .update());
        return branch.id();
    }

    /** Returns empty if the bucket is not a branch. */
    public Optional<Branch> describe(BucketId bucket) {
        return find("bucket_id", bucket).stream().findFirst();
    }

    /** Returns the branches that were created from a bucket, by name. */
    public List<Branch> list(BucketId base) {
        return find("base_id", base);
    }

    private List<Branch> find(String column, BucketId id) {
        List<BranchRow> rows = database.statement(
                jdbc -> jdbc.sql("select * from bucket where base_id is not null and " + column + " = ?")
                        .param(id.value())
                        .query(BranchStore::branchRow)
                        .list());
        List<BucketId> ids =
                rows.stream().flatMap(row -> Stream.of(row.id(), row.base())).toList();
        Map<BucketId, BucketName> names =
                buckets.find(ids).stream().collect(Collectors.toMap(Bucket::id, Bucket::name));
        List<Branch> branches = new ArrayList<>();
        for (BranchRow row : rows) {
            BucketName name = names.get(row.id());
            BucketName base = names.get(row.base());
            if (name != null && base != null) {
                branches.add(row.withoutNames()
                        .setName(name.value())
                        .setBaseBucket(base.value())
                        .build());
            }
        }
        branches.sort(Comparator.comparing(Branch::getName));
        return branches;
    }

    private static BranchRow branchRow(ResultSet row, int index) throws SQLException {
        Branch.Builder branch = Branch.newBuilder().setBaseTime(MessageColumns.timestamp(row, "base_at"));
        MessageColumns.optionalTimestamp(row, "expires").ifPresent(branch::setExpires);
        MessageColumns.optionalTimestamp(row, "merged_at").ifPresent(branch::setLastMerged);
        return new BranchRow(
                new BucketId(row.getObject("bucket_id", UUID.class)),
                new BucketId(row.getObject("base_id", UUID.class)),
                branch);
    }

    public BucketId createStagingBucket(BucketId target) {
        BucketId bucket = BucketId.create();
        database.call(
                "select create_staging_bucket(?, ?, ?::interval)",
                bucket.value(),
                target.value(),
                SqlValues.interval(STAGING_LEASE));
        return bucket;
    }

    public void renewStagingBucket(BucketId bucket) {
        database.update("""
                update bucket set expires = now() + ?::interval
                where bucket_id = ? and target_id is not null and expires > clock_timestamp()""", SqlValues.interval(STAGING_LEASE), bucket.value());
    }

    /** Deletes a branch or a staging bucket with its objects. */
    public void delete(BucketId bucket) {
        database.call("select discard_bucket(?)", bucket.value());
        // Aborts its uploads.
        boolean _ = regionalBuckets.markDeletedIfEmpty(bucket);
        buckets.deleteName(bucket);
        int _ = database.statement(jdbc -> jdbc.sql("update bucket set expires = null where bucket_id = ?")
                .param(bucket.value())
                .update());
    }

    /** Deletes expired branches and staging buckets. Returns whether more of them may be due. */
    boolean deleteExpired() {
        List<BucketId> expired = database.statement(
                jdbc -> jdbc.sql("select bucket_id from bucket where expires <= now() order by random() limit ?")
                        .param(MAX_EXPIRED)
                        .query((row, _) -> new BucketId(row.getObject(1, UUID.class)))
                        .list());
        boolean deleted = false;
        for (BucketId bucket : expired) {
            try {
                delete(bucket);
                deleted = true;
            } catch (ServiceFailure e) {
                LOG.debug("An expired branch is still needed: {}: {}", bucket, e.message());
            }
        }
        return deleted && expired.size() == MAX_EXPIRED;
    }
}
