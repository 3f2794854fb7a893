-- Counts the rows that were written before R__accounting.sql had its present rules. The name makes this the last
-- migration, and it runs again only if this file changes. One statement sees rows and counters at the same moment, so
-- clients can continue to write.

insert into usage_delta (
    bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes, history_metadata_bytes, history_bytes,
    snapshot_bytes)
select bucket_id, 0, 0, 0, 0, sum(metadata), sum(history_metadata), sum(history), sum(held)
from (
    select bucket_id, metadata_size(o), 0, 0, 0 from object_version o
    union all
    select bucket_id, metadata_size(key, attributes, tags), 0, 0, 0 from upload where completed is null
    union all
    select bucket_id, row_size(), 0, 0, 0 from upload_part
    union all
    select bucket_id, held * metadata_size(version), (1 - held) * metadata_size(version), (version).size,
        held * (version).size
    from object_history, lateral (select (held_at > '-infinity')::integer as held) as marked
    union all
    select bucket_id, -metadata_bytes, -history_metadata_bytes, -history_bytes, -snapshot_bytes from bucket_usage
    union all
    select bucket_id, -metadata_bytes, -history_metadata_bytes, -history_bytes, -snapshot_bytes from usage_delta
) as difference (bucket_id, metadata, history_metadata, history, held)
group by bucket_id;
