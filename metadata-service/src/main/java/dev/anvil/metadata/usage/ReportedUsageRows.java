package dev.anvil.metadata.usage;

import dev.anvil.metadata.database.CommitWatch;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.SequentialScanExecutor;
import dev.anvil.model.BucketId;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The usage of buckets that regions report to the global catalogue, a few seconds old. */
@GlobalComponent
public final class ReportedUsageRows {
    private static final int PAGE_SIZE = 1_000;

    private final JdbcClient jdbc;
    private final SequentialScanExecutor sequentialScans;
    private final CommitWatch commits = new CommitWatch();

    public ReportedUsageRows(@Global JdbcClient jdbc, @Global SequentialScanExecutor sequentialScans) {
        this.jdbc = jdbc;
        this.sequentialScans = sequentialScans;
    }

    public String snapshot() {
        return CommitWatch.globalSnapshot(jdbc);
    }

    public BucketUsage of(List<BucketId> buckets) {
        return jdbc.sql("select " + BucketUsage.SUMS + " from reported_usage where bucket_id = any (?)")
                .param(buckets.stream().map(BucketId::value).toArray(UUID[]::new))
                .query((row, _) -> BucketUsage.of(row))
                .single();
    }

    /** The usage of a tenant. */
    public record TenantUsageRow(String name, BucketUsage usage) {}

    public List<TenantUsageRow> largestTenants(int limit) {
        return sequentialScans.read(jdbc -> jdbc.sql("""
                        select tenant.name, %s
                        from reported_usage join owned_bucket using (bucket_id) join tenant using (tenant_id)
                        group by tenant.name order by sum(bytes) desc limit ?""".formatted(BucketUsage.SUMS))
                .param(limit)
                .query((row, _) -> new TenantUsageRow(row.getString(1), BucketUsage.of(row)))
                .list());
    }

    /** The usage of a bucket, with the name of its tenant. */
    public record BucketUsageRow(String tenant, String name, BucketUsage usage) {}

    /** Scans one row per bucket, and looks up names only for the result. */
    public List<BucketUsageRow> largestBuckets(int limit) {
        return sequentialScans.read(jdbc -> jdbc.sql("""
                        select tenant.name, bucket.name, largest.*
                        from (select * from reported_usage order by bytes desc limit ?) as largest
                            join bucket using (bucket_id) join tenant using (tenant_id)""")
                .param(limit)
                .query((row, _) -> new BucketUsageRow(row.getString(1), row.getString(2), BucketUsage.of(row)))
                .list());
    }

    /** A bucket, which may be deleted, with the quotas of bytes that apply to it. */
    public record LimitedBucket(
            BucketId id,
            TenantId tenant,
            @Nullable Long quota,
            @Nullable Long tenantQuota) {}

    /**
     * Returns the buckets of a region whose history could be shorter, and exceeds their quota or their tenant's. That
     * with the largest history is first, so that it does not displace the history of others.
     */
    public List<LimitedBucket> withHistoryOverQuota(RegionName region, int limit) {
        return sequentialScans.read(jdbc -> jdbc.sql("""
                        select bucket_id, tenant_id, quota, tenant_quota from (
                            select bucket_id, tenant_id, b.region, b.quota_bytes as quota, t.quota_bytes as tenant_quota,
                                u.history_bytes - u.snapshot_bytes + u.history_metadata_bytes as droppable,
                                total > b.quota_bytes or sum(total) over (partition by tenant_id) > t.quota_bytes as exceeds
                            from reported_usage u join owned_bucket b using (bucket_id) join tenant t using (tenant_id)
                                cross join lateral (
                                    select u.bytes + u.pending_bytes + u.history_bytes + u.metadata_bytes
                                        + u.history_metadata_bytes as total) s
                            where b.quota_bytes is not null or t.quota_bytes is not null) as limited
                        where region = ? and droppable > 0 and exceeds order by droppable desc limit ?""")
                .params(region.value(), limit)
                .query((row, _) -> new LimitedBucket(
                        new BucketId(row.getObject(1, UUID.class)),
                        new TenantId(row.getObject(2, UUID.class)),
                        row.getObject(3, Long.class),
                        row.getObject(4, Long.class)))
                .list());
    }

    /** Reports the aggregated usage of a region. Unchanged rows are not even locked, which would be a write. */
    public void report(RegionalUsageStore region) {
        commits.runIfChanged(List.of(snapshot(), region.snapshot()), () -> reportAll(region));
    }

    private void reportAll(RegionalUsageStore region) {
        UUID after = new UUID(0, 0);
        SequencedMap<UUID, BucketUsage> page;
        do {
            page = region.aggregated(after, PAGE_SIZE);
            if (!page.isEmpty()) {
                write(page);
                after = page.lastEntry().getKey();
            }
        } while (page.size() == PAGE_SIZE);
        int _ = sequentialScans.read(jdbc -> jdbc.sql("""
                        delete from reported_usage where bucket_id = any (array(
                            select bucket_id from reported_usage u
                            where not exists (select from owned_bucket b where b.bucket_id = u.bucket_id)
                            limit 10000 for update skip locked))""").update());
    }

    private void write(Map<UUID, BucketUsage> usages) {
        jdbc.sql("""
                        insert into reported_usage (bucket_id, %1$s, at)
                        select said.*, now()
                        from unnest(
                                ?::uuid[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[],
                                ?::bigint[], ?::bigint[])
                            as said (bucket_id, %1$s)
                        where bucket_id in (select bucket_id from owned_bucket)
                            and not exists (
                                select from reported_usage u where u.bucket_id = said.bucket_id and (%1$s) = (%3$s))
                        order by said.bucket_id
                        on conflict (bucket_id) do update set (%1$s, at) = (%2$s, excluded.at)""".formatted(
                                BucketUsage.COLUMNS,
                                BucketUsage.COLUMNS.replaceAll("\\w+", "excluded.$0"),
                                BucketUsage.COLUMNS.replaceAll("\\w+", "said.$0")))
                .params(
                        usages.keySet().toArray(UUID[]::new),
                        usages.values().stream().map(BucketUsage::objects).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::versions).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::bytes).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::pendingBytes).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::historyBytes).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::snapshotBytes).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::metadataBytes).toArray(Long[]::new),
                        usages.values().stream()
                                .map(BucketUsage::historyMetadataBytes)
                                .toArray(Long[]::new))
                .update();
    }
}
