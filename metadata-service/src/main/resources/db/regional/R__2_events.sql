-- How writers add events to the change feed of their bucket; R__feeds.sql has the side of the readers. The caller holds
-- the lock of the key, or that of the bucket alone, and has already changed the rows.

-- p_cause is null for a request, which may be that of a lifecycle rule. p_current is an object, or null.
create or replace function new_event(
    p_type text, p_cause text, p_version object_version, p_current object_version, p_time timestamptz, p_author text
) returns object_event language sql immutable parallel safe as $$
    select (
        p_type, coalesce(p_cause, case when p_author = ':lifecycle:' then 'LIFECYCLE' else 'REQUEST' end),
        p_version.key, p_version.version_id, p_version.size, p_version.etag,
        p_current.version_id, p_current.size, p_current.etag, p_time, p_author)::object_event
$$;

create or replace function add_events(p_bucket uuid, p_events object_event[]) returns void language plpgsql as $$
begin
    insert into pending_event (bucket_id, event) select p_bucket, unnest(p_events);
end $$;

-- What a listing shows for a key, or null.
create or replace function current_object(p_bucket uuid, p_key text) returns object_version
language plpgsql stable as $$
declare
    shown object_version := visible_version(p_bucket, null, p_key, null);
begin
    return case when is_object(shown) then shown end;
end $$;

-- The kind of the change that is being applied to a bucket.
create or replace function cause_of_staged_rows(p_bucket bucket) returns text language plpgsql stable as $$
begin
    return (select kind from bucket_change where change_id = p_bucket.change_id);
end $$;

-- For a version or a delete marker that place_version has stored.
create or replace function add_write_event(p_fresh object_version, p_staged boolean, p_replica boolean) returns void
language plpgsql as $$
declare
    b bucket;
    shown object_version;
begin
    select * into b from bucket where bucket_id = p_fresh.bucket_id and has_feed;
    if not found then
        return;
    elsif not p_fresh.latest then
        shown := current_object(b.bucket_id, p_fresh.key);
    elsif is_object(p_fresh) then
        shown := p_fresh;
    end if;
    perform add_events(b.bucket_id, array[new_event(
        case
            -- Clients do not see the delete markers of a branch.
            when p_fresh.delete_marker and b.versioning = versioning_off() then 'DELETE'
            when p_fresh.delete_marker then 'DELETE_MARKER'
            when p_fresh.copied then 'COPY'
            when p_fresh.part_count > 0 then 'COMPLETE_UPLOAD'
            when p_fresh.by_form then 'POST'
            else 'PUT' end,
        case when p_staged then cause_of_staged_rows(b) when p_replica then 'REPLICATION' end,
        p_fresh, shown, p_fresh.since, p_fresh.author)]);
end $$;

-- For a row that has left its bucket, and has its removed_by.
create or replace function add_deletion_event(p_gone object_version, p_cause text, p_time timestamptz) returns void
language plpgsql as $$
declare
    shown object_version;
begin
    if exists (select from bucket where bucket_id = p_gone.bucket_id and has_feed) then
        shown := current_object(p_gone.bucket_id, p_gone.key);
        perform add_events(
            p_gone.bucket_id, array[new_event('DELETE', p_cause, p_gone, shown, p_time, p_gone.removed_by)]);
    end if;
end $$;

-- One event for each setting of a version that was set, from the row before and the row after.
create or replace function add_setting_events(a object_version, b object_version, p_cause text, p_author text)
returns void language plpgsql as $$
declare
    shown object_version;
begin
    if exists (select from bucket where bucket_id = b.bucket_id and has_feed) then
        shown := current_object(b.bucket_id, b.key);
        perform add_events(b.bucket_id, array(
            select new_event(type, p_cause, b, shown, clock_timestamp(), p_author)
            from (values
                (case when b.tags is null then 'DELETE_TAGS' else 'PUT_TAGS' end,
                    (a.tags, a.tags_changed) is distinct from (b.tags, b.tags_changed)),
                ('PUT_ACL', a.attributes is distinct from b.attributes),
                ('PUT_RETENTION', (a.retention_mode, a.retain_until, a.retention_changed)
                    is distinct from (b.retention_mode, b.retain_until, b.retention_changed)),
                ('PUT_LEGAL_HOLD',
                    (a.legal_hold, a.legal_hold_changed) is distinct from (b.legal_hold, b.legal_hold_changed))
            ) as setting (type, was_set)
            where was_set));
    end if;
end $$;
