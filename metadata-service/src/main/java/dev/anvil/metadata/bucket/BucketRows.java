package dev.anvil.metadata.bucket;

import dev.anvil.api.v1.DeletedBucket;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import dev.anvil.model.task.TaskType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The table of buckets. Settings are selected as two arrays, which avoids parsing JSON. */
@GlobalComponent
final class BucketRows {
    private static final String SELECT = """
            select bucket.bucket_id, bucket.name, bucket.tenant_id, tenant.canonical_id, tenant.display_name,
                   bucket.region, bucket.created, bucket.quota_bytes, bucket.quota_objects, tenant.name as tenant_name,
                   tenant.max_history_seconds, tenant.max_lock_seconds,
                   tenant.quota_bytes as tenant_quota_bytes, tenant.quota_objects as tenant_quota_objects%s
            from bucket join tenant using (tenant_id)
            """;
    private static final String WITHOUT_SETTINGS = SELECT.formatted("");
    private static final String WITH_SETTINGS = SELECT.formatted("""
            , array(select key from jsonb_each_text(settings) order by key) as setting_names,
              array(select value from jsonb_each_text(settings) order by key) as setting_documents""");

    private static final String KEPT_AFTER_DELETION =
            "bucket_id, name, tenant_id, region, settings, created, quota_bytes, quota_objects";

    private final JdbcClient jdbc;

    BucketRows(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Bucket> find(BucketName name) {
        return jdbc.sql(WITH_SETTINGS + " where bucket.name = ?")
                .param(name.value())
                .query((row, _) -> bucket(row, settings(row)))
                .optional();
    }

    Optional<Bucket> find(BucketId bucket) {
        return jdbc.sql(WITH_SETTINGS + " where bucket.bucket_id = ?")
                .param(bucket.value())
                .query((row, _) -> bucket(row, settings(row)))
                .optional();
    }

    /** Returns buckets ordered by name, without their settings. */
    List<Bucket> list(TenantId tenant, String prefix, String after, int limit) {
        return jdbc.sql(WITHOUT_SETTINGS + """
                         where bucket.tenant_id = :tenant and bucket.name > :after and bucket.name >= :prefix
                            and starts_with(bucket.name, :prefix)
                         order by bucket.name limit :limit""")
                .param("tenant", tenant.value())
                .param("after", after)
                .param("prefix", prefix)
                .param("limit", limit)
                .query((row, _) -> bucket(row, Map.of()))
                .list();
    }

    /** Returns buckets of one tenant, or of all tenants if {@code tenant} is empty, without their settings. */
    List<Bucket> listAll(String tenant, String prefix, String after, int limit) {
        return jdbc.sql(WITHOUT_SETTINGS + """
                         where (:tenant = '' or tenant.name = :tenant) and bucket.name > :after
                            and bucket.name >= :prefix and starts_with(bucket.name, :prefix)
                         order by bucket.name limit :limit""")
                .param("tenant", tenant)
                .param("after", after)
                .param("prefix", prefix)
                .param("limit", limit)
                .query((row, _) -> bucket(row, Map.of()))
                .list();
    }

    void setQuota(BucketId bucket, Quota quota) {
        jdbc.sql("""
                        update bucket set quota_bytes = :bytes::bigint, quota_objects = :objects::bigint
                        where bucket_id = :bucket""")
                .param("bytes", quota.bytes())
                .param("objects", quota.objects())
                .param("bucket", bucket.value())
                .update();
    }

    /** Locks the tenant, so that concurrent creations cannot exceed the maximum number of buckets. */
    boolean lockTenant(TenantId tenant) {
        return jdbc.sql("select 1 from tenant where tenant_id = ? for no key update")
                .param(tenant.value())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    int count(TenantId tenant) {
        return jdbc.sql("select count(*) from bucket where tenant_id = ?")
                .param(tenant.value())
                .query(Integer.class)
                .single();
    }

    boolean regionExists(RegionName region) {
        return jdbc.sql("select exists (select from region where name = ?)")
                .param(region.value())
                .query(Boolean.class)
                .single();
    }

    /** @return false if the bucket does not exist */
    boolean lock(BucketName name) {
        return jdbc.sql("select 1 from bucket where name = ? for no key update")
                .param(name.value())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    /** @return false if the name or the id is taken */
    boolean insert(Bucket bucket) {
        List<String> names = List.copyOf(bucket.settings().keySet());
        return jdbc.sql("""
                        insert into bucket (bucket_id, name, tenant_id, region, settings, created)
                        values (?, ?, ?, ?, jsonb_object(?::text[], ?::text[]), ?)
                        on conflict do nothing""")
                        .params(
                                bucket.id().value(),
                                bucket.name().value(),
                                bucket.tenant().value(),
                                bucket.region().value(),
                                names.toArray(String[]::new),
                                names.stream().map(bucket.settings()::get).toArray(String[]::new),
                                Timestamp.from(bucket.created()))
                        .update()
                == 1;
    }

    boolean isReplicated(BucketId bucket) {
        return jdbc.sql("select exists (select from replication where bucket_id = ?)")
                .param(bucket.value())
                .query(Boolean.class)
                .single();
    }

    /**
     * Deletes a bucket and returns its name. It can be brought back for the given time, as long as it is among the last
     * deleted buckets of its tenant.
     */
    Optional<BucketName> delete(BucketId bucket, Duration undoTime) {
        return jdbc.sql("""
                        with gone as (delete from bucket where bucket_id = :bucket returning *), kept as (
                            insert into deleted_bucket (%1$s, expires)
                            select %1$s, now() + :time::interval from gone where :time::interval > '0'
                        ), unreported as (
                            delete from reported_usage where bucket_id = :bucket
                        ), forgotten as (
                            delete from deleted_bucket where bucket_id = any (array(
                                select bucket_id from deleted_bucket where expires < now()
                                limit 100 for update skip locked
                            ) || array(
                                select bucket_id from deleted_bucket where tenant_id = (select tenant_id from gone)
                                order by deleted desc offset :most - 1 limit 100)))
                        select name from gone""".formatted(KEPT_AFTER_DELETION))
                .param("bucket", bucket.value())
                .param("most", BucketStore.MAX_BUCKETS_PER_TENANT)
                .param("time", SqlValues.interval(undoTime))
                .query((row, _) -> new BucketName(row.getString(1)))
                .optional();
    }

    List<DeletedBucket> listDeleted(TenantId tenant, RegionName region, int limit) {
        return jdbc.sql("""
                        select name, deleted, expires from deleted_bucket
                        where tenant_id = ? and region = ? and expires > now() order by deleted desc limit ?""")
                .params(tenant.value(), region.value(), limit)
                .query((row, _) -> DeletedBucket.newBuilder()
                        .setName(row.getString("name"))
                        .setDeleted(MessageColumns.timestamp(row, "deleted"))
                        .setExpires(MessageColumns.timestamp(row, "expires"))
                        .build())
                .list();
    }

    /** @return false if no such bucket was deleted, or the name is taken; the transaction must be rolled back then */
    boolean undelete(BucketName name, TenantId tenant, RegionName region) {
        return jdbc.sql("""
                        with last as (
                            delete from deleted_bucket where bucket_id = (
                                select bucket_id from deleted_bucket
                                where name = ? and tenant_id = ? and region = ? and expires > now()
                                order by deleted desc limit 1)
                            returning *)
                        insert into bucket (%1$s) select %1$s from last on conflict (name) do nothing""".formatted(KEPT_AFTER_DELETION))
                        .params(name.value(), tenant.value(), region.value())
                        .update()
                == 1;
    }

    /** Omits the buckets that do not exist. */
    List<Bucket> find(Collection<BucketId> buckets) {
        return jdbc.sql(WITHOUT_SETTINGS + " where bucket.bucket_id = any (?) order by bucket.name")
                .param(buckets.stream().map(BucketId::value).toArray(UUID[]::new))
                .query((row, _) -> bucket(row, Map.of()))
                .list();
    }

    boolean putSetting(BucketId bucket, String name, String document) {
        return jdbc.sql("""
                        update bucket set settings = settings || jsonb_build_object(:name::text, :document::text)
                        where bucket_id = :bucket
                            and (jsonb_exists(settings, :name) or (select count(*) from jsonb_object_keys(settings)) < :most)""")
                        .param("name", name)
                        .param("document", document)
                        .param("bucket", bucket.value())
                        .param("most", BucketSettingsValidator.MAX_SETTINGS)
                        .update()
                == 1;
    }

    /**
     * Makes the expiration task of the bucket due now, or creates it. A bucket that has ever had a lifecycle has one
     * such task, which repeats until the bucket is deleted.
     */
    void expireNow(Bucket bucket) {
        jdbc.sql("""
                        with known as (
                            update task set due = case when state = 'PENDING' then now() else due end
                            where type = %1$d and region = :region and subject = :name and state <> 'DEAD_LETTER'
                            returning 1)
                        insert into task (type, priority, region, subject, due, created)
                        select %1$d, %2$d, :region, :name, now(), now() where not exists (select from known)""".formatted(
                        TaskType.EXPIRE.number(), TaskType.EXPIRE.priority().number()))
                .param("region", bucket.region().value())
                .param("name", bucket.name().value())
                .update();
    }

    boolean removeSetting(BucketId bucket, String name) {
        return jdbc.sql("update bucket set settings = settings - ?::text where bucket_id = ?")
                        .params(name, bucket.value())
                        .update()
                == 1;
    }

    private static Bucket bucket(ResultSet row, Map<String, String> settings) throws SQLException {
        return new Bucket(
                new BucketId(row.getObject("bucket_id", UUID.class)),
                new BucketName(row.getString("name")),
                new TenantId(row.getObject("tenant_id", UUID.class)),
                row.getString("tenant_name"),
                row.getString("canonical_id"),
                row.getString("display_name"),
                new RegionName(row.getString("region")),
                row.getTimestamp("created").toInstant(),
                settings,
                new Bucket.Quotas(
                        quota(row, ""),
                        quota(row, "tenant_"),
                        RetentionLimits.ofSeconds(
                                row.getObject("max_history_seconds", Long.class),
                                row.getObject("max_lock_seconds", Long.class))));
    }

    private static Map<String, String> settings(ResultSet row) throws SQLException {
        String[] names = (String[]) row.getArray("setting_names").getArray();
        String[] documents = (String[]) row.getArray("setting_documents").getArray();
        Map<String, String> settings = HashMap.newHashMap(names.length);
        for (int i = 0; i < names.length; i++) {
            settings.put(names[i], documents[i]);
        }
        return settings;
    }

    private static Quota quota(ResultSet row, String prefix) throws SQLException {
        return new Quota(
                row.getObject(prefix + "quota_bytes", Long.class), row.getObject(prefix + "quota_objects", Long.class));
    }
}
