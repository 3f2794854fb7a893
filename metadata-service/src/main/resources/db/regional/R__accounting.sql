-- What counts for a bucket. The transaction that adds or removes a row also appends the difference to usage_delta.
--
--                                   its content counts in              the row itself in
--   version, delete marker          bytes                              metadata_bytes
--   upload, part, staged row        pending_bytes                      metadata_bytes
--   history that a time holds       history_bytes and snapshot_bytes   metadata_bytes
--   other history                   history_bytes                      history_metadata_bytes
--   numbered event of the feed                                         history_metadata_bytes
--
-- Quotas refuse writes because of the first three. The others are deleted early instead.

-- What a version or a part counts without its texts: roughly its row, that of its blob, and their index entries.
create or replace function row_size() returns bigint language sql immutable parallel safe as $$ select 1024::bigint $$;

create or replace function metadata_size(p_key text, p_attributes jsonb, p_tags jsonb) returns bigint
language sql stable parallel safe
as $$
    select row_size() + octet_length(p_key) + coalesce(octet_length(p_attributes::text), 0)
        + coalesce(octet_length(p_tags::text), 0)
$$;

-- With its parts; 0 for null.
create or replace function metadata_size(p_row object_version) returns bigint language sql stable parallel safe
as $$ select coalesce(metadata_size(p_row.key, p_row.attributes, p_row.tags) + p_row.part_count * row_size(), 0) $$;

-- Records a change of a bucket's usage. The parameters are columns of usage_delta; note_history writes the others.
create or replace function note_usage(
    p_bucket uuid, p_objects bigint default 0, p_versions bigint default 0, p_bytes bigint default 0,
    p_pending_bytes bigint default 0, p_metadata_bytes bigint default 0, p_changed timestamptz default null
) returns void language plpgsql as $$
begin
    if (p_objects, p_versions, p_bytes, p_pending_bytes, p_metadata_bytes) <> (0, 0, 0, 0, 0)
            or p_changed is not null then
        insert into usage_delta (bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes, changed)
        values (p_bucket, p_objects, p_versions, p_bytes, p_pending_bytes, p_metadata_bytes, p_changed);
    end if;
end $$;

-- Like note_usage, for edits that count for their author (edit_count).
create or replace function note_edits(
    p_bucket uuid, p_author text, p_changed timestamptz, p_written integer default 0, p_deleted integer default 0,
    p_removed integer default 0, p_objects bigint default 0, p_versions bigint default 0, p_bytes bigint default 0,
    p_metadata_bytes bigint default 0, p_removed_old integer default 0
) returns void language plpgsql as $$
begin
    insert into usage_delta (
        bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes, changed, removed, removed_old,
        author, first_changed, written, deleted)
    values (
        p_bucket, p_objects, p_versions, p_bytes, 0, p_metadata_bytes, p_changed, p_removed, p_removed_old,
        p_author, case when p_written + p_deleted > 0 then p_changed end, p_written, p_deleted);
end $$;

-- Records that rows have entered the history or, with negative sizes, that they have left it.
create or replace function note_history(p_bucket uuid, p_held boolean, p_bytes bigint, p_metadata_bytes bigint)
returns void language plpgsql as $$
begin
    insert into usage_delta (
        bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes, metadata_bytes,
        history_metadata_bytes)
    values (
        p_bucket, 0, 0, 0, 0, p_bytes, p_bytes * p_held::integer, p_metadata_bytes * p_held::integer,
        p_metadata_bytes * (not p_held)::integer);
end $$;

-- The current usage of each of these buckets that has any, with its archives and, if p_with_change, its running change.
create or replace function usage_of(p_buckets uuid[], p_with_change boolean default true) returns table (
    bucket_id uuid, objects bigint, versions bigint, bytes bigint, pending_bytes bigint, history_bytes bigint,
    snapshot_bytes bigint, metadata_bytes bigint, history_metadata_bytes bigint
) language plpgsql stable set plan_cache_mode = force_custom_plan as $$
#variable_conflict use_column
declare
    staging uuid[] := array(select bucket_id from bucket where target_id = any (p_buckets) and expires > now());
begin
    return query
    with stored as (
        select bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes, metadata_bytes,
            history_metadata_bytes
        from bucket_usage where bucket_id = any (p_buckets || staging)
        union all
        select bucket_id, sum(objects), sum(versions), sum(bytes), sum(pending_bytes), sum(history_bytes),
            sum(snapshot_bytes), sum(metadata_bytes), sum(history_metadata_bytes)
        from usage_delta where bucket_id = any (p_buckets || staging) group by bucket_id)
    select bucket_id, sum(objects)::bigint, sum(versions)::bigint, sum(bytes)::bigint, sum(pending_bytes)::bigint,
        sum(history_bytes)::bigint, sum(snapshot_bytes)::bigint, sum(metadata_bytes)::bigint,
        sum(history_metadata_bytes)::bigint
    from (
        select * from stored where bucket_id <> all (staging)
        union all
        select target_id, objects, 0, 0, bytes, 0, 0, metadata_bytes, 0
        from stored join bucket using (bucket_id) where bucket_id = any (staging)
        union all
        -- Staged rows share their content, so a change reserves only what it adds, as soon as that is known.
        select bucket_id, greatest(more_objects, 0) * reserves, 0, 0, greatest(more_bytes, 0) * reserves, 0, 0,
            greatest(metadata_bytes, 0), 0
        from bucket_change, lateral (
            select (phase = 'APPLYING' or phase = 'PUBLISHING' and kind <> 'EXTRACT')::integer as reserves) as known
        where p_with_change and bucket_id = any (p_buckets) and state in ('PREPARING', 'APPLYING')) as counted
    group by bucket_id;
end $$;

-- Called by operations that add rows but no content. They remain possible in a full bucket, up to this bound.
create or replace function require_room_for_metadata(p_bucket uuid) returns void
language plpgsql stable as $$
begin
    if (select metadata_over_quota from bucket where bucket_id = p_bucket) then
        perform refuse('QUOTA_EXCEEDED', 'the metadata alone exceeds the quota of the bucket or of its tenant: delete'
            ' versions, delete markers, snapshots or branches, or ask an administrator for a larger quota');
    end if;
end $$;

-- The last time before p_before whose state is needed: by a snapshot, by a branch, for the next merge, or by a change
-- that is prepared; '-infinity' if there is none. Such times are added under the exclusive lock of the bucket, and are
-- never later than its cut.
create or replace function last_held_time(p_bucket uuid, p_before timestamptz) returns timestamptz
language plpgsql stable as $$
begin
    return greatest(
        '-infinity',
        (select at from snapshot where bucket_id = p_bucket and at < p_before order by at desc limit 1),
        (select base_at from bucket where base_id = p_bucket and base_at < p_before order by base_at desc limit 1),
        (select merged_at from bucket where bucket_id = p_bucket and merged_at < p_before),
        (select max(cut) from bucket_change where bucket_id = p_bucket and state = 'PREPARING' and cut < p_before),
        (select max(source_at) from bucket_change
        where source_id = p_bucket and state = 'PREPARING' and kind <> 'UNDELETE' and source_at < p_before));
end $$;

-- The value of held_at for a row that left at p_until: the last held time that shows it, or '-infinity'. A state shows
-- only the newest version of a key, so it does not hold the older ones.
create or replace function holding_time(p_row object_version, p_until timestamptz) returns timestamptz
language plpgsql stable as $$
declare
    versioned boolean;
    held timestamptz;
begin
    select versioning <> versioning_off() into versioned from bucket
    where bucket_id = p_row.bucket_id and cut >= p_row.since;
    if not found then
        return '-infinity';
    end if;
    while p_until is not null loop
        held := last_held_time(p_row.bucket_id, p_until);
        if held = '-infinity' or held < p_row.since then
            return '-infinity';
        end if;
        exit when not versioned;
        -- If a newer version existed then, the search continues before its beginning.
        p_until := coalesce(
            (select o.since from object_version o
            where o.bucket_id = p_row.bucket_id and o.key = p_row.key and o.latest and o.ordinal > p_row.ordinal
                and o.since <= held),
            (select o.since from object_version o
            where o.bucket_id = p_row.bucket_id and o.key = p_row.key and not o.latest and o.ordinal > p_row.ordinal
                and o.since <= held
            order by o.ordinal limit 1),
            (select h.since from object_history h
            where h.bucket_id = p_row.bucket_id and h.key = p_row.key and h.until > held and h.since <= held
                and (h.version).ordinal > p_row.ordinal
            order by h.until desc limit 1));
    end loop;
    return held;
end $$;

-- Corrects held_at of these rows, and the usage. The rows that change get another ctid. The caller holds the lock of
-- the history.
create or replace function update_holds(p_bucket uuid, p_rows tid[]) returns void
language plpgsql as $$
declare
    moved record;
begin
    with examined as materialized (
        select ctid as row_id, held_at as former, holding_time(version, until) as held
        from object_history where ctid = any (p_rows)
    ), updated as (
        update object_history h set held_at = held from examined
        where h.ctid = row_id and held <> former
        returning (held > '-infinity')::integer - (former > '-infinity')::integer as sign, h.version)
    select sum(sign * (version).size)::bigint as bytes, sum(sign * metadata_size(version))::bigint as metadata
    into moved from updated where sign <> 0;
    if moved.bytes is not null then
        perform note_history(p_bucket, true, moved.bytes, moved.metadata),
            note_history(p_bucket, false, -moved.bytes, -moved.metadata);
    end if;
end $$;

-- Called when a time in the past is held, whose rows may be in the history already.
create or replace function start_hold_search(p_bucket uuid) returns void language sql
as $$
    insert into hold_search (bucket_id) values (p_bucket)
    on conflict (bucket_id) do update set key = excluded.key, until = excluded.until
$$;

-- Examines up to p_limit rows after a time was released, or one in the past was held. Returns false if nothing was left
-- to do.
create or replace function review_holds(p_bucket uuid, p_limit integer, p_reclaim_delay interval) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_parts constant integer := 10000;
    released timestamptz;
    seen hold_search;
    page tid[];
begin
    perform lock_history(p_bucket), lock_bucket(p_bucket);
    select * into seen from hold_search where bucket_id = p_bucket;
    if found then
        page := array(
            select ctid from object_history where bucket_id = p_bucket and (key, until) > (seen.key, seen.until)
            order by key, until limit p_limit);
        if cardinality(page) < p_limit then
            delete from hold_search where bucket_id = p_bucket;
        else
            update hold_search set (key, until) = (select key, until from object_history where ctid = page[p_limit])
            where bucket_id = p_bucket;
        end if;
        page := array(select ctid from object_history where ctid = any (page) and held_at = '-infinity');
    else
        released := released_time(p_bucket);
        if released is null then
            return false;
        end if;
        page := array(
            select row_id from (
                select row_id, sum(parts) over (rows unbounded preceding) - parts as parts_before
                from (
                    select ctid as row_id, (version).part_count as parts from object_history
                    where bucket_id = p_bucket and held_at = released order by until limit p_limit) as held) as counted
            where parts_before < most_parts);
        -- Rows from before the beginning of the history must not return to it, because their successors are gone.
        perform delete_history(p_bucket, array(
            select ctid from object_history
            where ctid = any (page) and until < (select history_from from bucket where bucket_id = p_bucket)
                and holding_time(version, until) = '-infinity'), true, p_reclaim_delay);
    end if;
    perform update_holds(p_bucket, page);
    return true;
end $$;
