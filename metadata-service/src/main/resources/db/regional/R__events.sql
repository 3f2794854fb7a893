-- Adds an event for a version that was created or deleted for good, if the bucket has notifications.
create or replace function add_event(p_version object_version, p_deleted boolean) returns void
language plpgsql as $$
begin
    insert into event (bucket_id, type, key, version_id, size, etag, written_by, occurred)
    select b.bucket_id,
        case
            when p_deleted or p_version.delete_marker and b.versioning = versioning_off() then 'ObjectRemoved:Delete'
            when p_version.delete_marker then 'ObjectRemoved:DeleteMarkerCreated'
            when p_version.copied then 'ObjectCreated:Copy'
            when p_version.part_count > 0 then 'ObjectCreated:CompleteMultipartUpload'
            else 'ObjectCreated:Put' end,
        p_version.key, p_version.version_id, p_version.size, p_version.etag, p_version.written_by, catalogue_clock()
    from bucket b where b.bucket_id = p_version.bucket_id and b.notifications is not null;
end $$;

-- Returns the oldest events that are due. They are not available to others until the lease ends.
create or replace function lease_events(p_limit integer, p_lease interval)
returns table (
    event_id bigint, type text, key text, version_id uuid, size bigint, etag text, written_by uuid,
    occurred timestamptz, attempts integer, bucket_name text, notifications text
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
begin
    return query
        update event e set due = now() + p_lease, attempts = e.attempts + 1
        from bucket b
        where b.bucket_id = e.bucket_id and e.event_id = any (array(
            select d.event_id from event d where d.due <= now() order by d.due limit p_limit for update skip locked))
        returning e.event_id, e.type, e.key, e.version_id, e.size, e.etag, e.written_by, e.occurred, e.attempts,
            b.name, b.notifications;
end $$;

-- Deletes up to p_limit of the oldest events if no webhook accepted them for p_memory, and returns their number.
create or replace function drop_events(p_memory interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    dropped integer;
begin
    delete from event
    where event_id = any (array(select event_id from event order by event_id limit p_limit for update skip locked))
        and occurred < now() - p_memory;
    get diagnostics dropped = row_count;
    return dropped;
end $$;
