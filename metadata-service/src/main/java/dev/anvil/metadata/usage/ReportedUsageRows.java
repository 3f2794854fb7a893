package dev.anvil.metadata.usage;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.SequentialScanExecutor;
import dev.anvil.model.BucketId;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The usage of buckets that regions report to the global catalogue, a few seconds old. */
@Component
@ConditionalOnGlobalDatabase
public final class ReportedUsageRows {
    private static final int PAGE_SIZE = 1_000;

    private final JdbcClient jdbc;
    private final SequentialScanExecutor sequentialScans;

    public ReportedUsageRows(@Global JdbcClient jdbc, @Global SequentialScanExecutor sequentialScans) {
        this.jdbc = jdbc;
        this.sequentialScans = sequentialScans;
    }

    public BucketUsage of(List<BucketId> buckets) {
        return jdbc.sql("""
                        select sum(objects), sum(versions), sum(bytes), sum(pending_bytes)
                        from reported_usage where bucket_id = any (?)""")
                .param(buckets.stream().map(BucketId::value).toArray(UUID[]::new))
                .query((row, _) -> new BucketUsage(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
                .single();
    }

    /** The usage of a tenant. */
    public record TenantUsageRow(String name, BucketUsage usage) {}

    public List<TenantUsageRow> largestTenants(int limit) {
        return sequentialScans.read(jdbc -> jdbc.sql("""
                        select tenant.name, sum(objects) as objects, sum(versions), sum(bytes) as bytes, sum(pending_bytes)
                        from reported_usage join bucket using (bucket_id) join tenant using (tenant_id)
                        group by tenant.name order by sum(bytes) desc limit ?""")
                .param(limit)
                .query((row, _) -> new TenantUsageRow(
                        row.getString(1),
                        new BucketUsage(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5))))
                .list());
    }

    /** The usage of a bucket, with the name of its tenant. */
    public record BucketUsageRow(String tenant, String name, BucketUsage usage) {}

    /** Scans one row per bucket, and looks up names only for the result. */
    public List<BucketUsageRow> largestBuckets(int limit) {
        return sequentialScans.read(jdbc -> jdbc.sql("""
                        select tenant.name, bucket.name, largest.objects, largest.versions, largest.bytes, largest.pending_bytes
                        from (select * from reported_usage order by bytes desc limit ?) as largest
                            join bucket using (bucket_id) join tenant using (tenant_id)""")
                .param(limit)
                .query((row, _) -> new BucketUsageRow(
                        row.getString(1),
                        row.getString(2),
                        new BucketUsage(row.getLong(3), row.getLong(4), row.getLong(5), row.getLong(6))))
                .list());
    }

    /** Reports the aggregated usage of a region. Unchanged rows are not written. */
    public void report(RegionalUsageStore region) {
        UUID after = new UUID(0, 0);
        SequencedMap<UUID, BucketUsage> page;
        do {
            page = region.aggregated(after, PAGE_SIZE);
            if (!page.isEmpty()) {
                write(page);
                after = page.lastEntry().getKey();
            }
        } while (page.size() == PAGE_SIZE);
    }

    private void write(Map<UUID, BucketUsage> usages) {
        jdbc.sql("""
                        insert into reported_usage (bucket_id, objects, versions, bytes, pending_bytes, at)
                        select said.*, now()
                        from unnest(?::uuid[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[])
                            as said (bucket_id, objects, versions, bytes, pending_bytes)
                            join bucket using (bucket_id)
                        order by said.bucket_id
                        on conflict (bucket_id) do update set objects = excluded.objects, versions = excluded.versions,
                            bytes = excluded.bytes, pending_bytes = excluded.pending_bytes, at = excluded.at
                        where (reported_usage.objects, reported_usage.versions, reported_usage.bytes,
                                reported_usage.pending_bytes)
                            is distinct from (excluded.objects, excluded.versions, excluded.bytes, excluded.pending_bytes)""")
                .params(
                        usages.keySet().toArray(UUID[]::new),
                        usages.values().stream().map(BucketUsage::objects).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::versions).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::bytes).toArray(Long[]::new),
                        usages.values().stream().map(BucketUsage::pendingBytes).toArray(Long[]::new))
                .update();
    }
}
