-- Executes deletions that have arrived together, in the way of commit_objects.
create or replace function delete_objects(p_deletions deletion[], p_reclaim_delay interval)
returns table (outcome text, version_id uuid, delete_marker boolean, existed boolean, versioned boolean)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    one deletion;
    buckets uuid[];
    keys text[];
    locked boolean[];
    b bucket;
    done integer[];
begin
    foreach one in array p_deletions loop
        buckets := buckets || one.bucket_id;
        keys := keys || one.key;
    end loop;
    locked := lock_keys(buckets, keys);
    for b in select * from bucket k where k.bucket_id = any (buckets) and is_ordinary(k) loop
        done := done || delete_ordinary_objects(b, p_deletions, keys, locked);
    end loop;
    for i in 1 .. cardinality(p_deletions) loop
        if i = any (done) then
            outcome := 'OK';
            version_id := null_version();
            delete_marker := false;
            existed := true;
            versioned := false;
        elsif locked[i] then
            select * into outcome, version_id, delete_marker, existed, versioned
            from delete_object(p_deletions[i], cardinality(p_deletions) > 1, p_reclaim_delay);
        else
            outcome := 'BUSY';
        end if;
        return next;
    end loop;
end $$;

-- DeleteObject: with a version id it deletes that version for good. Without one it adds a delete marker, or deletes the
-- object where the bucket never had versioning. The caller holds the lock of the key.
create or replace function delete_object(
    p_deletion deletion, p_in_batch boolean, p_reclaim_delay interval,
    out outcome text, out version_id uuid, out delete_marker boolean, out existed boolean, out versioned boolean
) language plpgsql as $$
declare
    b bucket;
    target object_version;
    marker object_version;
begin
    select * into b from bucket where bucket_id = p_deletion.bucket_id and not closed;
    outcome := prepare_deletion(b, p_deletion, p_in_batch);
    if outcome is not null then
        return;
    end if;
    version_id := p_deletion.version_id;
    delete_marker := false;
    existed := false;
    versioned := b.versioning <> versioning_off();
    target := find_version(b.bucket_id, p_deletion.key, p_deletion.version_id);
    if target.key is null or b.base_id is not null and target.delete_marker then
        target := null;
        perform wait_for_standbys();
    end if;
    outcome := check_deletion(b, p_deletion, target);
    if outcome is not null then
        return;
    end if;
    outcome := 'OK';
    if versioned and p_deletion.version_id is null then
        marker := place_version(b.versioning, target, marker_for(p_deletion), '{}', '{}', p_reclaim_delay);
        version_id := marker.version_id;
        delete_marker := true;
        existed := is_object(target);
    elsif target.key is not null then
        target.removed_by := p_deletion.author;
        outcome := delete_version(b, p_deletion, target, p_reclaim_delay);
        version_id := target.version_id;
        delete_marker := target.delete_marker;
        existed := true;
    elsif versioned then
        -- The replica of this version may still be on the way.
        target.bucket_id := b.bucket_id;
        target.key := p_deletion.key;
        target.version_id := p_deletion.version_id;
        target.modified := catalogue_clock();
        perform note_deleted_version(target);
    end if;
end $$;

-- Checks the bucket of a deletion and settles its key. Returns null, or the outcome.
create or replace function prepare_deletion(p_bucket bucket, p_deletion deletion, p_in_batch boolean) returns text
language plpgsql as $$
begin
    if p_bucket.bucket_id is null then
        return 'NO_SUCH_BUCKET';
    elsif p_bucket.layered and p_in_batch then
        -- Settling has to wait for blobs, while other transactions may wait for the keys of the batch.
        return 'BUSY';
    elsif p_bucket.base_id is not null and p_bucket.metadata_over_quota
            and (find_version(p_bucket.bucket_id, p_deletion.key, null)).key is null then
        -- The deletion of an inherited object only adds rows.
        return 'QUOTA_EXCEEDED';
    elsif p_bucket.layered then
        perform settle_key(p_bucket.bucket_id, p_deletion.key);
    end if;
    return case when p_deletion.original_modified is not null and p_bucket.versioning <> versioning_enabled()
        then 'INVALID_BUCKET_STATE' end;
end $$;

-- Lifecycles state a time with the milliseconds that the catalogue has returned. Clients can only send whole seconds.
create or replace function is_by_client(p_deletion deletion) returns boolean language sql stable as $$
    select coalesce(date_trunc('second', p_deletion.if_unmodified_since) = p_deletion.if_unmodified_since, true)
$$;

-- The outcome of a deletion that changes nothing, otherwise null. p_target is the named version, or else the latest
-- one.
create or replace function check_deletion(p_bucket bucket, p_deletion deletion, p_target object_version) returns text
language plpgsql as $$
declare
    named boolean := p_deletion.version_id is not null;
begin
    if num_nonnulls(p_deletion.if_match, p_deletion.if_unmodified_since, p_deletion.if_size) > 0 then
        -- Deleting an object that does not exist succeeds, whatever the conditions.
        if p_target.key is null then
            return 'OK';
        end if;
        -- All conditions must hold. In HTTP's conditional reads an entity tag overrides a time; here an object that was
        -- written again with the same bytes must survive. A delete marker has a time, but neither entity tag nor size.
        if p_target.delete_marker and (not named or num_nonnulls(p_deletion.if_match, p_deletion.if_size) > 0)
                or p_deletion.if_match not in ('*', p_target.etag)
                or p_deletion.if_size <> p_target.size
                or p_deletion.if_unmodified_since < date_trunc(
                    case when is_by_client(p_deletion) then 'second' else 'milliseconds' end, p_target.modified) then
            return 'PRECONDITION_FAILED';
        end if;
    end if;
    if (p_bucket.metadata_over_quota or current_setting('anvil.disk_full', true) = 'on')
            and p_bucket.versioning <> versioning_off() then
        -- These deletions only add a row, and clients can repeat them without limit.
        if not named and not is_object(p_target)
                or named and p_target.key is null and remembers_deletions(p_bucket.bucket_id) then
            return case when p_bucket.metadata_over_quota then 'QUOTA_EXCEEDED' else 'STORAGE_FULL' end;
        end if;
    end if;
    -- The replica of a delete marker has no settings to merge, so it need not be sent again.
    if not named and p_deletion.original_modified is not null and check_replica(
            p_bucket.bucket_id, p_deletion.key,
            to_jsonb(marker_for(p_deletion))
                || jsonb_build_object('restores', p_deletion.restores)) is not null then
        return 'PRECONDITION_FAILED';
    end if;
    return null;
end $$;

-- The delete marker that a deletion adds. A replica has the id and the time of its original.
create or replace function marker_for(p_deletion deletion) returns object_version language plpgsql as $$
declare
    marker object_version := delete_marker_of(
        p_deletion.bucket_id, p_deletion.key, p_deletion.marker_id, p_deletion.author);
begin
    if p_deletion.original_modified is not null then
        marker.commit_id := gen_random_uuid();
        marker.version_id := p_deletion.marker_id;
        marker.modified := p_deletion.original_modified;
    end if;
    return marker;
end $$;

-- Deletes an existing version unless it is held, and returns the outcome. The caller has set its removed_by.
create or replace function delete_version(
    p_bucket bucket, p_deletion deletion, p_target object_version, p_reclaim_delay interval
) returns text language plpgsql as $$
begin
    if p_bucket.base_id is not null then
        -- The marker hides the object of the bucket from which the branch was created.
        perform place_version(
            p_bucket.versioning, p_target,
            delete_marker_of(p_bucket.bucket_id, p_target.key, gen_random_uuid(), p_target.removed_by),
            '{}', '{}', p_reclaim_delay);
    elsif is_held(p_target, coalesce(p_deletion.bypass_governance, false)) then
        return 'OBJECT_LOCKED';
    else
        perform remove_version(p_target, p_bucket.cut, is_by_client(p_deletion));
        perform add_deletion_event(p_target, null, clock_timestamp()) where p_bucket.has_feed;
        -- Lifecycles delete millions of versions at a time, and would delete a version that returns again.
        if p_bucket.versioning <> versioning_off() and is_by_client(p_deletion) then
            perform note_deleted_version(p_target);
        end if;
    end if;
    return 'OK';
end $$;

-- Moves a version to the history. If it was the latest one, the next older one takes its place.
create or replace function remove_version(p_gone object_version, p_cut timestamptz, p_by_client boolean) returns void
language plpgsql as $$
declare
    changed timestamptz := next_time(p_cut, p_gone.since);
    heir object_version;
begin
    if p_gone.latest then
        delete from object_version where bucket_id = p_gone.bucket_id and key = p_gone.key and latest;
        if may_have_older(p_gone.ordinal) then
            select * into heir from object_version
            where bucket_id = p_gone.bucket_id and key = p_gone.key and not latest order by ordinal desc limit 1;
        end if;
        if heir.key is not null then
            update object_version set latest = true
            where bucket_id = p_gone.bucket_id and key = p_gone.key and ordinal = heir.ordinal and not latest;
        end if;
    else
        delete from object_version
        where bucket_id = p_gone.bucket_id and key = p_gone.key and ordinal = p_gone.ordinal and not latest;
    end if;
    perform add_to_history(p_gone, changed), note_edits(
        p_gone.bucket_id, p_gone.removed_by,
        p_deleted => 1,
        p_objects => is_object(heir)::integer - (p_gone.latest and is_object(p_gone))::integer,
        p_versions => -is_object(p_gone)::integer,
        p_bytes => -p_gone.size,
        p_metadata_bytes => -metadata_size(p_gone),
        p_changed => changed,
        p_removed => (p_by_client and is_object(p_gone))::integer,
        p_removed_old => (
            p_by_client and is_object(p_gone) and p_gone.latest and is_old(p_gone.modified, changed))::integer);
end $$;
