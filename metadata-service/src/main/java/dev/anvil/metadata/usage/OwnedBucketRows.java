package dev.anvil.metadata.usage;

import dev.anvil.metadata.database.CommitWatch;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.model.BucketId;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The buckets that count for tenants: those that exist, and deleted ones that can be brought back. */
@GlobalComponent
public final class OwnedBucketRows {
    /** The metadata is over the quota if it alone exceeds that of the bucket or its tenant, as last reported. */
    public record Restrictions(RetentionLimits retention, boolean metadataOverQuota) {}

    private final JdbcClient jdbc;

    OwnedBucketRows(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the region of each bucket of a tenant. */
    Map<BucketId, RegionName> of(TenantId tenant) {
        return byBucket(
                "select bucket_id, region from owned_bucket where tenant_id = ?",
                tenant.value(),
                (row, _) -> new RegionName(row.getString("region")));
    }

    /** Omits the buckets that have no owner. */
    public Map<BucketId, TenantId> owners(List<BucketId> buckets) {
        return byBucket(
                "select bucket_id, tenant_id from owned_bucket where bucket_id = any (?)",
                ids(buckets),
                (row, _) -> new TenantId(row.getObject("tenant_id", UUID.class)));
    }

    /** Omits the buckets that have no owner. */
    public Map<BucketId, Restrictions> restrictions(List<BucketId> buckets) {
        return byBucket(
                """
                with asked as (select * from owned_bucket where bucket_id = any (?)), owner as materialized (
                    select tenant_id, max_history_seconds, max_lock_seconds, quota_bytes is not null and quota_bytes < (
                        select sum(metadata_bytes) from owned_bucket b join reported_usage using (bucket_id)
                        where b.tenant_id = t.tenant_id) as exceeds
                    from tenant t where tenant_id in (select tenant_id from asked))
                select bucket_id, max_history_seconds, max_lock_seconds,
                    (exceeds or metadata_bytes > quota_bytes) is true as over_quota
                from asked join owner using (tenant_id) left join reported_usage using (bucket_id)""",
                ids(buckets),
                (row, _) -> new Restrictions(
                        RetentionLimits.ofSeconds(
                                row.getObject("max_history_seconds", Long.class),
                                row.getObject("max_lock_seconds", Long.class)),
                        row.getBoolean("over_quota")));
    }

    public String snapshot() {
        return CommitWatch.globalSnapshot(jdbc);
    }

    private <T> Map<BucketId, T> byBucket(String sql, Object parameter, RowMapper<T> value) {
        return jdbc
                .sql(sql)
                .param(parameter)
                .query((row, index) ->
                        Map.entry(new BucketId(row.getObject("bucket_id", UUID.class)), value.mapRow(row, index)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));
    }

    private static UUID[] ids(List<BucketId> buckets) {
        return buckets.stream().map(BucketId::value).toArray(UUID[]::new);
    }
}
