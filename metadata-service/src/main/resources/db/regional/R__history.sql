-- How rows enter the history, and how they leave it.

-- The time of a change of a key that is made now. It is later than the former change and than the last cut, also if
-- the clock was set back.
create or replace function next_time(p_cut timestamptz, p_former timestamptz) returns timestamptz language sql volatile
as $$ select greatest(clock_timestamp(), greatest(p_cut, p_former) + interval '1 microsecond') $$;

-- Waits for the running changes of objects, and returns a time after all of them and before all later ones. So the
-- state at this time, or at an earlier one, never changes.
create or replace function cut_bucket(p_bucket uuid) returns timestamptz
language plpgsql as $$
declare
    new_cut timestamptz;
begin
    perform lock_bucket_exclusively(p_bucket);
    update bucket set cut = next_time(cut, greatest(
        history_from,
        (select changed from bucket_usage where bucket_id = p_bucket),
        (select max(changed) from usage_delta where bucket_id = p_bucket)))
    where bucket_id = p_bucket and not closed
    returning cut into new_cut;
    if not found then
        perform refuse('NO_SUCH_BUCKET');
    end if;
    return new_cut;
end $$;

create or replace function insert_history(p_version object_version, p_until timestamptz) returns void
language plpgsql as $$
declare
    held timestamptz := holding_time(p_version, p_until);
begin
    insert into object_history (bucket_id, since, until, held_at, key, version)
    values (p_version.bucket_id, p_version.since, p_until, held, p_version.key, p_version);
    perform note_history(p_version.bucket_id, held > '-infinity', p_version.size, metadata_size(p_version));
end $$;

-- Keeps a row that is deleted or overwritten. Its references to blobs now belong to the history. The caller records
-- that the row has left object_version.
create or replace function add_to_history(p_version object_version, p_until timestamptz) returns void
language plpgsql as $$
begin
    perform insert_history(p_version, p_until), remember_commit(p_version);
end $$;

-- Adds a reference to each blob. If one has died since the caller read the row that names it, the transaction has to
-- be repeated (rule DEAD).
create or replace function take_references(p_blobs uuid[]) returns void
language plpgsql as $$
begin
    if false = any (array(
            select state = blob_live() from blob where blob_id = any (p_blobs) order by blob_id for update)) then
        raise serialization_failure using message = 'the content of an object was deleted';
    end if;
    perform change_references(p_blobs, '{}', null);
end $$;

-- Returns a row for another bucket, or the same one, with its own parts. The caller takes the references to its blobs.
create or replace function clone_version(p_version object_version, p_bucket uuid) returns object_version
language plpgsql as $$
declare
    clone object_version := p_version;
    parts integer;
begin
    clone.bucket_id := p_bucket;
    clone.commit_id := gen_random_uuid();
    clone.origin := content_id(p_version);
    clone.copied := true;
    clone.removed_by := null;
    if clone.part_count > 0 then
        insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag, checksums)
        select p_bucket, clone.commit_id, part_number, start, size, blob_id, etag, checksums
        from version_part where bucket_id = p_version.bucket_id and commit_id = p_version.commit_id;
        get diagnostics parts = row_count;
        if parts <> clone.part_count then
            raise serialization_failure using message = 'the parts of an object were deleted';
        end if;
    end if;
    return clone;
end $$;

-- Called before the tags or the access control list of a version change: keeps the former ones in the history. The
-- caller holds the lock of the key, and stores the result in `since`.
create or replace function keep_former_settings(p_stored object_version, p_author text) returns timestamptz
language plpgsql as $$
declare
    changed timestamptz := next_time((select cut from bucket where bucket_id = p_stored.bucket_id), p_stored.since);
    former object_version := clone_version(p_stored, p_stored.bucket_id);
begin
    former.removed_by := p_author;
    perform insert_history(former, changed), take_references(blobs_of(former)),
        note_edits(p_stored.bucket_id, p_author, changed, p_written => 1);
    return changed;
end $$;

-- About how many parts one transaction releases at most.
create or replace function parts_per_step() returns integer immutable parallel safe return 10000;

-- Removes the parts and the references of rows that were deleted for good. Returns the size of the blobs that died.
create or replace function release_versions(p_versions object_version[], p_reclaim_delay interval) returns bigint
language plpgsql as $$
declare
    blobs uuid[] := array(select blob_id from unnest(p_versions) where blob_id is not null);
    -- For each of the blobs, the position of its version.
    owners bigint[] := array(select ordinality from unnest(p_versions) with ordinality where blob_id is not null);
    v record;
begin
    for v in select bucket_id, commit_id, ordinality from unnest(p_versions) with ordinality where part_count > 0 loop
        with gone as (delete from version_part where bucket_id = v.bucket_id and commit_id = v.commit_id returning *)
        select blobs || array_agg(blob_id), owners || array_agg(v.ordinality) into blobs, owners
        from gone where blob_id is not null;
    end loop;
    perform change_references('{}', blobs, p_reclaim_delay);
    if exists (select from kept_blob where blob_id = any (blobs)) then
        update kept_blob k set object_hash = object_hash(version.bucket_id, version.key)
        from unnest(blobs, owners) as released (id, owner)
        join unnest(p_versions) with ordinality as version on version.ordinality = released.owner
        where k.blob_id = released.id;
    end if;
    if (select min(place_id) from backup_place) is not null then
        perform note_packed_objects(array_agg(released.id), array_agg(object_hash(version.bucket_id, version.key)))
        from unnest(blobs, owners) as released (id, owner)
        join unnest(p_versions) with ordinality as version on version.ordinality = released.owner;
    end if;
    return (select coalesce(sum(length), 0) from blob where blob_id = any (blobs) and is_dead(state));
end $$;

-- A time that still holds rows although it is no longer needed; null if there is none.
create or replace function released_time(p_bucket uuid) returns timestamptz
language plpgsql stable as $$
declare
    held timestamptz := '-infinity';
begin
    loop
        select held_at into held from object_history
        where bucket_id = p_bucket and held_at > held order by held_at limit 1;
        exit when not found or held <> last_held_time(p_bucket, held + interval '1 microsecond');
    end loop;
    return held;
end $$;

-- Up to p_limit buckets with a history after p_after, by id. `oldest` is the time at which their oldest row left that
-- is not known to be held. `due` tells whether review_holds, or expire_history with `before`, has anything to do.
create or replace function buckets_with_history(p_after uuid, p_limit integer, p_default_retention interval)
returns table (bucket_id uuid, oldest timestamptz, before timestamptz, due boolean) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    retention interval;
begin
    for i in 1 .. p_limit loop
        select h.bucket_id, case when h.held_at = '-infinity' then h.until end into bucket_id, oldest
        from object_history h where h.bucket_id > p_after order by h.bucket_id, h.held_at, h.until limit 1;
        exit when not found;
        p_after := bucket_id;
        select least(coalesce(b.history_retention, p_default_retention), b.max_history) into retention
        from bucket b where b.bucket_id = p_after;
        before := case when retention > '0' then now() - retention end;
        due := oldest <= coalesce(before, 'infinity') or released_time(p_after) is not null
            or exists (select from hold_search s where s.bucket_id = p_after);
        return next;
    end loop;
end $$;

-- Deletes rows of the history for good. Returns the size of the blobs that died.
create or replace function delete_history(p_bucket uuid, p_rows tid[], p_held boolean, p_reclaim_delay interval)
returns bigint language plpgsql as $$
declare
    gone object_version[];
begin
    with deleted as (delete from object_history where ctid = any (p_rows) returning version)
    select array_agg(version) into gone from deleted;
    perform note_history(p_bucket, p_held, -sum(v.size)::bigint, -sum(metadata_size(v))::bigint)
    from unnest(gone) as v having count(*) > 0;
    return release_versions(gone, p_reclaim_delay);
end $$;

-- Deletes up to p_limit of the oldest rows that left until p_before (null: any). A row that is held but was not marked
-- yet is marked instead. `bytes` and `metadata_bytes` are those of all examined rows, `freed_bytes` those of dead
-- blobs. p_cause is SPACE or QUOTA if the rows have not expired. The step ends with the row that reaches p_bytes.
create or replace function expire_history(
    p_bucket uuid, p_before timestamptz, p_limit integer, p_reclaim_delay interval, p_cause text, p_bytes bigint,
    out examined integer, out freed_bytes bigint, out bytes bigint, out metadata_bytes bigint
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    page tid[];
    oldest timestamptz;
    newest timestamptz;
begin
    perform lock_history(p_bucket), lock_bucket(p_bucket);
    -- An undo reads every edit since its time, not only the state at that time.
    p_before := least(p_before, (
        select min(source_at) from bucket_change where source_id = p_bucket and state = 'PREPARING' and kind = 'UNDO'));
    select array_agg(row_id), count(*), sum(size), sum(metadata), min(since), max(until)
    into page, examined, bytes, metadata_bytes, oldest, newest
    from (
        select *, sum(parts) over (order by until rows unbounded preceding) - parts as parts_before,
            sum(size) over (order by until rows unbounded preceding) - size as bytes_before
        from (
            select ctid as row_id, since, until, (version).size, metadata_size(version) as metadata,
                (version).part_count as parts
            from object_history
            where bucket_id = p_bucket and held_at = '-infinity' and until <= coalesce(p_before, 'infinity')
            order by until limit p_limit) as expired) as counted
    where parts_before < parts_per_step() and bytes_before < p_bytes;
    freed_bytes := 0;
    if examined = 0 then
        return;
    end if;
    if last_held_time(p_bucket, newest) >= oldest then
        perform update_holds(p_bucket, page);
    end if;
    -- The rows that were updated have another ctid.
    if p_cause in ('SPACE', 'QUOTA') and newest > now() - interval '1 hour' then
        perform count_evicted_losses(p_bucket, page);
    end if;
    freed_bytes := delete_history(p_bucket, page, false, p_reclaim_delay);
    update bucket set history_from = newest, history_truncated = true,
        shortened_for_space = case p_cause when 'SPACE' then newest else shortened_for_space end,
        shortened_for_quota = case p_cause when 'QUOTA' then newest else shortened_for_quota end
    where bucket_id = p_bucket and history_from < newest;
end $$;

-- Decides how much the caller deletes so that p_bytes become free, and records that as an eviction. `helps` is false if
-- not even p_min_bytes can become free.
create or replace function begin_eviction(
    p_bytes bigint, p_min_bytes bigint, p_until_free interval, out eviction_id bigint, out missing bigint,
    out helps boolean
) language plpgsql as $$
declare
    most_blobs constant integer := 10000;
    pending bigint;
begin
    perform pg_advisory_xact_lock(hashtext('anvil_eviction'));
    delete from eviction where due not between clock_timestamp() and clock_timestamp() + p_until_free;
    pending := (select coalesce(sum(bytes), 0) from eviction);
    if pending >= p_bytes then
        helps := pending >= p_min_bytes;
        return;
    end if;
    select count(*) = most_blobs or p_min_bytes <= pending + coalesce(sum(length), 0)
        + (select coalesce(sum(history_bytes - snapshot_bytes), 0) from bucket_usage)
        + (select coalesce(sum(history_bytes - snapshot_bytes), 0) from usage_delta)
    into helps from blob where blob_id = any (array(select blob_id from kept_blob limit most_blobs));
    if helps then
        insert into eviction (bytes, due)
        values (greatest(p_bytes, p_min_bytes) - pending, clock_timestamp() + p_until_free)
        returning id, bytes into eviction_id, missing;
    end if;
end $$;

-- Deletes up to p_limit rows of a discarded bucket. Returns false if no such bucket is left.
create or replace function delete_discarded_rows(p_limit integer, p_reclaim_delay interval) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    discarded uuid;
    gone object_version[];
begin
    select bucket_id into discarded from discarded_bucket order by bucket_id limit 1 for update skip locked;
    if not found then
        return false;
    end if;
    with deleted as (
        delete from object_version o
        where o.bucket_id = discarded and o.latest and o.key = any (array(
            select key from (
                select key, sum(part_count) over (order by key) - part_count as parts_before from object_version
                where bucket_id = discarded and latest order by key limit p_limit) as page
            where parts_before < parts_per_step()))
        returning o::object_version as version)
    select array_agg(version) into gone from deleted;
    perform release_versions(gone, p_reclaim_delay);
    delete from written_key where ctid = any (array(
        select ctid from written_key where change_id = discarded limit p_limit));
    if gone is null and not found then
        delete from discarded_bucket where bucket_id = discarded;
        delete from bucket_usage where bucket_id = discarded;
        delete from hold_search where bucket_id = discarded;
    end if;
    return true;
end $$;
