package dev.anvil.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The invariants of a regional database between any two transactions. */
public final class Invariants {
    private static final String REFERENCES = """
            select blob_id, count(*) as refs from (
                select blob_id from object_version where blob_id is not null
                union all select (version).blob_id from object_history where (version).blob_id is not null
                union all select blob_id from version_part where blob_id is not null
                union all select blob_id from upload_part where blob_id is not null) as single
            group by blob_id""";

    private static final String RECLAIMS = """
            select blob.blob_id from blob left join outbox on outbox.type = 1 and subject = blob.blob_id::text
            group by blob.blob_id, state having count(subject) <> case when state = 1 then 0 else 1 end""";

    private static final Map<String, String> VIOLATIONS = new LinkedHashMap<>();

    static {
        VIOLATIONS.put("a key with versions has exactly one latest, and it is the newest", """
                select bucket_id, key from object_version group by bucket_id, key
                having count(*) filter (where latest) <> 1
                    or max(ordinal) <> max(ordinal) filter (where latest)""");
        VIOLATIONS.put("a key has at most one null version", """
                select bucket_id, key from object_version where version_id = null_version()
                group by bucket_id, key having count(*) > 1""");
        VIOLATIONS.put(
                "refs are the number of references, and what is referred to is live",
                "select * from blob full join (" + REFERENCES + """
                        ) as counted using (blob_id)
                        where coalesce(blob.refs, -1) <> coalesce(counted.refs, 0)
                            or (counted.refs > 0 and blob.state <> 1)""");
        VIOLATIONS.put("the parts of a version are as many as it says, and make up its size", """
                select * from (table object_version union all select (version).* from object_history) v
                where part_count > 0 and (part_count, size) <> (
                    select count(*)::integer, coalesce(sum(p.size), 0)::bigint from version_part p
                    where p.bucket_id = v.bucket_id and p.commit_id = v.commit_id)""");
        VIOLATIONS.put("every part belongs to a version", """
                select * from version_part p where not exists (
                    select from (table object_version union all select (version).* from object_history) v
                    where v.bucket_id = p.bucket_id and v.commit_id = p.commit_id)""");
        VIOLATIONS.put("of each key the first version that is not replicated is available, and no other", """
                select bucket_id, key from unreplicated_version where not failing
                group by bucket_id, replication_id, key
                having count(*) filter (where due < 'infinity') <> 1
                    or min(position) <> min(position) filter (where due < 'infinity')""");
        VIOLATIONS.put("usage is what is there", """
                with counted as (
                    select bucket_id, sum(objects) as objects, sum(versions) as versions, sum(bytes) as bytes,
                        sum(pending_bytes) as pending, sum(history_bytes) as history, sum(snapshot_bytes) as held
                    from (
                        select bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes
                        from usage_delta
                        union all
                        select bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes
                        from bucket_usage) as change
                    group by bucket_id
                ), past as (
                    select bucket_id, sum((version).size) as history,
                        sum((version).size) filter (where held_at > '-infinity') as held
                    from object_history group by bucket_id
                ), present as (
                    select bucket_id, count(*) filter (where latest and not delete_marker) as objects,
                        count(*) filter (where not delete_marker) as versions, sum(size) as bytes
                    from object_version group by bucket_id
                ), pending as (select bucket_id, sum(size) as pending from upload_part group by bucket_id)
                select * from bucket left join counted using (bucket_id) left join present using (bucket_id)
                    left join pending using (bucket_id) left join past using (bucket_id)
                where not discarded and (coalesce(counted.objects, 0) <> coalesce(present.objects, 0)
                    or coalesce(counted.history, 0) <> coalesce(past.history, 0)
                    or coalesce(counted.held, 0) <> coalesce(past.held, 0)
                    or coalesce(counted.versions, 0) <> coalesce(present.versions, 0)
                    or coalesce(counted.bytes, 0) <> coalesce(present.bytes, 0)
                    or coalesce(counted.pending, 0) <> coalesce(pending.pending, 0))""");
        VIOLATIONS.put("the counted metadata is that of all rows", """
                with stored (bucket_id, droppable, size) as (
                    select bucket_id, droppable, 1024 * (1 + part_count) + octet_length(concat(key, attributes, tags))
                    from (
                        select *, false as droppable from object_version
                        union all select (version).*, held_at = '-infinity' from object_history) as v
                    union all
                    select bucket_id, false, 1024 + octet_length(concat(key, attributes, tags))
                    from upload where completed is null
                    union all select bucket_id, false, 1024 from upload_part
                    union all select bucket_id, true, 512 + octet_length((event).key) from feed_event
                ), counted as (
                    select bucket_id, metadata_bytes, history_metadata_bytes from usage_delta
                    union all select bucket_id, metadata_bytes, history_metadata_bytes from bucket_usage
                    union all select change_id, metadata_bytes, 0 from bucket_change)
                select bucket_id, droppable, sum(size) from (
                    table stored
                    union all select bucket_id, false, -metadata_bytes from counted
                    union all select bucket_id, true, -history_metadata_bytes from counted) as difference
                where bucket_id in (
                    select bucket_id from bucket where not discarded
                    union all select change_id from bucket_change where state = 'PREPARING')
                group by bucket_id, droppable having sum(size) <> 0""");
        VIOLATIONS.put("a change feed has an event at each of its positions", """
                select * from feed f where head - tail <> (
                    select count(*) from feed_event e where e.bucket_id = f.bucket_id and e.position > f.tail)""");
        VIOLATIONS.put("every row belongs to a bucket, a running change, or a discarded bucket", """
                select * from object_version where bucket_id not in (
                    select bucket_id from bucket where not closed
                    union all select change_id from bucket where change_id is not null
                    union all select bucket_id from discarded_bucket)""");
    }

    private Invariants() {}

    /**
     * Checks by reading every snapshot and base of a branch that exactly the rows that they show are counted for them.
     */
    public static void holdsAreExact(JdbcClient regional) {
        assertThat(regional.sql("""
                with held as (
                    select bucket_id, at from snapshot
                    union select base_id, base_at from bucket
                    union select bucket_id, merged_at from bucket)
                select h.*, t.at from object_history h
                join held t on t.bucket_id = h.bucket_id and t.at >= h.since and t.at < h.until
                cross join lateral (
                    select (version_in(layers_of(t.bucket_id, t.at), h.key)).commit_id = (h.version).commit_id as shown
                ) as state
                where shown and h.held_at = '-infinity' and h.bucket_id not in (select bucket_id from hold_search)
                    or not shown and h.held_at = t.at""").query().listOfRows())
                .as("rows that are shown but not held, or held but not shown")
                .isEmpty();
    }

    /** Also checks that the outbox has a reclaim task for every dead blob. In these tests no relay removes them. */
    public static void hold(RegionalCatalogue catalogue) {
        hold(catalogue.jdbc);
        assertThat(catalogue.jdbc.sql(RECLAIMS).query().listOfRows())
                .as("the outbox has one reclaim task for each dead blob and none for live ones")
                .isEmpty();
    }

    public static void hold(JdbcClient regional) {
        VIOLATIONS.forEach((rule, violations) -> assertThat(
                        regional.sql(violations).query().listOfRows())
                .as(rule)
                .isEmpty());
    }
}
