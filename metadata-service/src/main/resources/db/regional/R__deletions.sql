-- DeleteObject: with a version id it deletes that version for good. Without one it adds a delete marker, or deletes the
-- object where the bucket never had versioning.
--
-- With p_in_batch it never waits for a blob, as settling a key would, because other transactions may wait for the keys
-- of the deletions before it. Its outcome is then BUSY, and nothing has changed.
--
-- p_original is the time of the delete marker that p_marker names, if the new one is a replica of it. With p_restores
-- it is stored even if it was deleted for good. Without p_event webhooks are not notified.
drop function if exists delete_object(uuid, text, uuid, uuid, text, timestamptz, bigint, interval, boolean);
drop function if exists delete_object(uuid, text, uuid, uuid, text, timestamptz, bigint, interval, boolean, boolean);
drop function if exists delete_object(
    uuid, text, uuid, uuid, text, timestamptz, bigint, interval, boolean, boolean, timestamptz);
drop function if exists delete_object(
    uuid, text, uuid, uuid, text, timestamptz, bigint, interval, boolean, boolean, timestamptz, boolean);
create or replace function delete_object(
    p_bucket uuid, p_key text, p_version uuid, p_marker uuid, p_if_match text, p_if_unmodified_since timestamptz,
    p_if_size bigint, p_reclaim_delay interval, p_bypass_governance boolean, p_in_batch boolean default false,
    p_original timestamptz default null, p_event boolean default true, p_restores boolean default false,
    out outcome text, out version_id uuid, out delete_marker boolean, out existed boolean, out versioned boolean
) language plpgsql as $$
#variable_conflict use_column
declare
    versioning smallint;
    layered boolean;
    branch boolean;
    over_quota boolean;
    cut timestamptz;
    changed timestamptz;
    -- Lifecycles, unlike clients, state a time with milliseconds.
    by_client boolean := p_event and coalesce(date_trunc('second', p_if_unmodified_since) = p_if_unmodified_since, true);
    present object_version;
    gone object_version;
    fresh object_version;
    heir object_version;
begin
    perform lock_key(p_bucket, p_key);
    select b.versioning, b.layered, b.base_id is not null, b.cut, b.metadata_over_quota
    into versioning, layered, branch, cut, over_quota
    from bucket b where b.bucket_id = p_bucket and not b.closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    elsif layered and p_in_batch then
        outcome := 'BUSY';
        return;
    elsif branch and over_quota and (find_version(p_bucket, p_key, null)).key is null then
        -- The deletion of an inherited object only adds rows.
        outcome := 'QUOTA_EXCEEDED';
        return;
    elsif layered then
        perform settle_key(p_bucket, p_key);
    end if;
    if p_original is not null and versioning <> 1 then
        outcome := 'INVALID_BUCKET_STATE';
        return;
    end if;
    versioned := versioning <> 0;
    delete_marker := false;
    existed := false;
    version_id := p_version;
    outcome := 'OK';
    select * into present from object_version o where o.bucket_id = p_bucket and o.key = p_key and o.latest;
    gone := present;
    if branch and present.delete_marker then
        perform wait_for_standbys();
        return;
    elsif p_version is not null and present.version_id is distinct from p_version then
        gone := null;
        select * into gone from object_version o
        where o.bucket_id = p_bucket and o.key = p_key and o.version_id = p_version and not o.latest;
    end if;
    if gone.key is null then
        perform wait_for_standbys();
    end if;
    if p_if_match is not null or p_if_unmodified_since is not null or p_if_size is not null then
        -- Deleting an object that does not exist succeeds, whatever the conditions.
        if gone.key is null then
            return;
        end if;
        -- All conditions must hold. In HTTP's conditional reads an entity tag overrides a time; here an object that was
        -- written again with the same bytes must survive. A delete marker has a time, but neither entity tag nor size.
        if gone.delete_marker and (p_version is null or p_if_match is not null or p_if_size is not null)
                or p_if_match not in ('*', gone.etag)
                -- Clients send whole seconds, workers the milliseconds that the catalogue returned.
                or date_trunc(
                    case when date_trunc('second', p_if_unmodified_since) = p_if_unmodified_since
                        then 'second' else 'milliseconds' end,
                    gone.modified) > p_if_unmodified_since
                or gone.size <> p_if_size then
            outcome := 'PRECONDITION_FAILED';
            return;
        end if;
    end if;
    -- These deletions only add a row, and clients can repeat them without limit.
    if (over_quota or current_setting('anvil.disk_full', true) = 'on') and versioned and p_event then
        if p_version is null and coalesce(present.delete_marker, true)
                or p_version is not null and gone.key is null and remembers_deletions(p_bucket) then
            outcome := case when over_quota then 'QUOTA_EXCEEDED' else 'STORAGE_FULL' end;
            return;
        end if;
    end if;
    if branch and gone.key is not null then
        -- The marker hides the object of the bucket from which the branch was created.
        perform place_version(
            versioning, present, delete_marker_of(p_bucket, p_key, gen_random_uuid()), '{}', '{}', p_reclaim_delay);
        version_id := gone.version_id;
        existed := true;
        return;
    elsif p_version is null and versioning <> 0 then
        fresh := delete_marker_of(p_bucket, p_key, p_marker);
        if p_original is not null then
            fresh.commit_id := gen_random_uuid();
            fresh.version_id := p_marker;
            fresh.modified := p_original;
            -- A delete marker has no settings to merge, so it need not be sent again.
            if check_replica(p_bucket, p_key, to_jsonb(fresh) || jsonb_build_object('restores', p_restores))
                    is not null then
                outcome := 'PRECONDITION_FAILED';
                return;
            end if;
        end if;
        fresh := place_version(versioning, present, fresh, '{}', '{}', p_reclaim_delay);
        version_id := fresh.version_id;
        delete_marker := true;
        existed := present.key is not null and not present.delete_marker;
        return;
    end if;
    if gone.key is null then
        if versioned and p_event and p_version is not null then
            -- Its replica may still be on the way.
            gone.bucket_id := p_bucket;
            gone.key := p_key;
            gone.version_id := p_version;
            gone.modified := catalogue_clock();
            perform note_deleted_version(gone);
        end if;
        return;
    end if;
    if is_held(gone, p_bypass_governance) then
        outcome := 'OBJECT_LOCKED';
        return;
    end if;
    existed := true;
    version_id := gone.version_id;
    delete_marker := gone.delete_marker;
    if gone.latest then
        delete from object_version o where o.bucket_id = p_bucket and o.key = p_key and o.latest;
        if gone.ordinal % 2 = 0 then
            select * into heir from object_version o
            where o.bucket_id = p_bucket and o.key = p_key and not o.latest order by o.ordinal desc limit 1;
        end if;
        if heir.key is not null then
            update object_version o set latest = true
            where o.bucket_id = p_bucket and o.key = p_key and o.ordinal = heir.ordinal and not o.latest;
        end if;
    else
        delete from object_version o
        where o.bucket_id = p_bucket and o.key = p_key and o.ordinal = gone.ordinal and not o.latest;
    end if;
    changed := next_time(cut, gone.since);
    perform add_to_history(gone, changed);
    if p_event then
        perform add_event(gone, true);
    end if;
    -- Lifecycles delete millions of versions at a time, and would delete a version that returns again.
    if versioned and by_client then
        perform note_deleted_version(gone);
    end if;
    perform note_usage(
        p_bucket,
        case when gone.latest
            then coalesce((not heir.delete_marker)::integer, 0) - (not gone.delete_marker)::integer
            else 0 end,
        -(not gone.delete_marker)::integer,
        -gone.size,
        0,
        -metadata_size(gone),
        changed,
        (by_client and not gone.delete_marker)::integer);
end $$;

-- Deletes several objects in one transaction, each as if it was deleted alone. As in commit_objects, none of them waits
-- for a lock: its outcome is BUSY, and the caller sends it alone.
drop function if exists delete_objects(
    uuid[], text[], uuid[], uuid[], text[], timestamptz[], bigint[], boolean[], interval);
drop function if exists delete_objects(
    uuid[], text[], uuid[], uuid[], text[], timestamptz[], bigint[], boolean[], interval, timestamptz[]);
create or replace function delete_objects(
    p_buckets uuid[], p_keys text[], p_versions uuid[], p_markers uuid[], p_if_match text[],
    p_if_unmodified_since timestamptz[], p_if_size bigint[], p_bypass_governance boolean[], p_reclaim_delay interval,
    p_originals timestamptz[] default null, p_restores boolean[] default null
) returns table (
    place integer, outcome text, version_id uuid, delete_marker boolean, existed boolean, versioned boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    alone boolean := cardinality(p_buckets) = 1;
    locked boolean[] := '{true}';
    done integer[] := '{}';
    b bucket;
    batch_time timestamptz;
    last_held timestamptz;
begin
    if alone then
        perform lock_key(p_buckets[1], p_keys[1]);
    else
        locked := array(select try_lock_key(id, key) from unnest(p_buckets, p_keys) as one (id, key));
    end if;
    -- The commonest case is one statement for all deletions of a bucket: an uploaded object, without versioning and
    -- conditions. A key is deleted here only if no earlier deletion of the batch names it, so that their order stays.
    for b in
        select * from bucket
        where bucket_id = any (p_buckets) and versioning = 0 and notifications is null and not layered and not closed
    loop
        batch_time := next_time(b.cut, null);
        last_held := case when b.cut > '-infinity' then last_held_time(b.bucket_id, 'infinity') else b.cut end;
        for place in
            with gone as (
                delete from object_version o
                where o.bucket_id = b.bucket_id and o.latest and not o.copied and o.size > 0 and not is_held(o, false)
                    and o.key = any (array(
                        select p_keys[i] from generate_subscripts(p_keys, 1) as i
                        where locked[i] and p_buckets[i] = b.bucket_id and array_position(p_keys, p_keys[i]) = i
                            and num_nonnulls(
                                p_versions[i], p_if_match[i], p_if_unmodified_since[i], p_if_size[i],
                                p_originals[i]) = 0))
                returning o::object_version as version, o.key, o.size,
                    greatest(batch_time, o.since + interval '1 microsecond') as until,
                    coalesce(o.since, o.modified) <= last_held as held
            ), kept as (
                insert into object_history (bucket_id, since, until, held_at, key, version)
                select b.bucket_id, since_of(version), until, case when held then last_held else '-infinity' end, key,
                    version
                from gone
            ), counted as (
                insert into usage_delta (
                    bucket_id, objects, versions, bytes, pending_bytes, history_bytes, changed, removed, snapshot_bytes,
                    metadata_bytes, history_metadata_bytes)
                select b.bucket_id, -count(*), -count(*), -sum(size), 0, sum(size), max(until), count(*),
                    coalesce(sum(size) filter (where held), 0),
                    -coalesce(sum(metadata_size(version)) filter (where not held), 0),
                    coalesce(sum(metadata_size(version)) filter (where not held), 0)
                from gone having count(*) > 0
            )
            select array_position(p_keys, key) from gone
        loop
            outcome := 'OK';
            version_id := null_version();
            delete_marker := false;
            existed := true;
            versioned := false;
            done := done || place;
            return next;
        end loop;
    end loop;
    for i in 1 .. cardinality(p_buckets) loop
        continue when i = any (done);
        place := i;
        if locked[i] then
            select d.* into outcome, version_id, delete_marker, existed, versioned
            from delete_object(
                p_buckets[i], p_keys[i], p_versions[i], p_markers[i], p_if_match[i], p_if_unmodified_since[i],
                p_if_size[i], p_reclaim_delay, p_bypass_governance[i], not alone, p_originals[i],
                p_restores => coalesce(p_restores[i], false)) d;
        else
            outcome := 'BUSY';
        end if;
        return next;
    end loop;
end $$;
