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
