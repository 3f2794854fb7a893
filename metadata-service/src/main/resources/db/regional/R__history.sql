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
    values (p_version.bucket_id, since_of(p_version), p_until, held, p_version.key, p_version);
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
    if false = any (array(select state = 1 from blob where blob_id = any (p_blobs) order by blob_id for update)) then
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
create or replace function keep_former_settings(p_stored object_version) returns timestamptz
language plpgsql as $$
declare
    changed timestamptz := next_time((select cut from bucket where bucket_id = p_stored.bucket_id), p_stored.since);
    former object_version := clone_version(p_stored, p_stored.bucket_id);
begin
    perform insert_history(former, changed), take_references(blobs_of(former)),
        note_usage(p_stored.bucket_id, 0, 0, 0, 0, 0, changed);
    return changed;
end $$;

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
    return (select coalesce(sum(length), 0) from blob where blob_id = any (blobs) and state = 2);
end $$;

drop function if exists held_times(uuid);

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
    for place in 1 .. p_limit loop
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
-- yet is marked instead. `bytes` and `metadata_bytes` are those of all examined rows, `freed_bytes` those of dead blobs.
drop function if exists expire_history(uuid, timestamptz, integer, interval);
create function expire_history(
    p_bucket uuid, p_before timestamptz, p_limit integer, p_reclaim_delay interval,
    out examined integer, out freed_bytes bigint, out bytes bigint, out metadata_bytes bigint
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_parts constant integer := 10000;
    page tid[];
    oldest timestamptz;
    newest timestamptz;
begin
    perform lock_history(p_bucket), lock_bucket(p_bucket);
    select array_agg(row_id), count(*), sum(size), sum(metadata), min(since), max(until)
    into page, examined, bytes, metadata_bytes, oldest, newest
    from (
        select *, sum(parts) over (order by until rows unbounded preceding) - parts as parts_before
        from (
            select ctid as row_id, since, until, (version).size, metadata_size(version) as metadata,
                (version).part_count as parts
            from object_history
            where bucket_id = p_bucket and held_at = '-infinity' and until <= coalesce(p_before, 'infinity')
            order by until limit p_limit) as expired) as counted
    where parts_before < most_parts;
    freed_bytes := 0;
    if examined = 0 then
        return;
    end if;
    if last_held_time(p_bucket, newest) >= oldest then
        perform update_holds(p_bucket, page);
    end if;
    -- The rows that were updated have another ctid.
    freed_bytes := delete_history(p_bucket, page, false, p_reclaim_delay);
    update bucket set history_from = newest where bucket_id = p_bucket and history_from < newest;
end $$;

-- Deletes up to p_limit rows of a discarded bucket. Returns false if no such bucket is left.
create or replace function delete_discarded_rows(p_limit integer, p_reclaim_delay interval) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_parts constant integer := 10000;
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
            where parts_before < most_parts))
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

-- The branches of a bucket, at any depth, from which merges have reached it, and the time of their last state that has.
-- A merge that was undone counts as well, and so does one into the bucket itself that is still prepared. forget_changes
-- keeps the merges that this needs.
create or replace function merged_branches(p_bucket uuid) returns table (branch_id uuid, merged_until timestamptz)
language plpgsql stable as $$
begin
    return query
    with recursive merged (id, until) as (
        select p_bucket, 'infinity'::timestamptz
        union all
        select branch.bucket_id, (
            select max(c.source_at) from bucket_change c
            where c.bucket_id = base.id and c.source_id = branch.bucket_id and c.kind = 'MERGE'
                and (c.published <= base.until or c.state = 'PREPARING' and base.id = p_bucket))
        from merged base join bucket branch on branch.base_id = base.id
        where base.until is not null)
    select id, until from merged where id <> p_bucket and until is not null;
end $$;

-- The current row and the history of a key in a bucket without versioning.
create or replace function rows_of_key(p_bucket uuid, p_key text) returns setof object_version
language sql stable as $$
    select * from object_version where bucket_id = p_bucket and key = p_key and latest
    union all
    select (version).* from object_history where bucket_id = p_bucket and key = p_key
$$;

drop function if exists first_blob(object_version);

-- Values of which an object shares at least one with its copies: its first blob, and its size with the entity tag and
-- with each cryptographic checksum. A copy that was encrypted again has other blobs. A CRC does not identify content:
-- all files that end with their own CRC have the same one.
create or replace function content_fingerprints(p_version object_version) returns setof text
language plpgsql stable as $$
begin
    if p_version.delete_marker then
        return;
    end if;
    return next p_version.size || ' ' || p_version.etag;
    return query select p_version.size || ' ' || checksum::text from jsonb_array_elements(p_version.checksums) as checksum
    where checksum ->> 'algorithm' in ('MD5', 'SHA1', 'SHA256', 'SHA512');
    if p_version.part_count > 0 then
        return query
        select blob_id::text from version_part
        where bucket_id = p_version.bucket_id and commit_id = p_version.commit_id and blob_id is not null
        order by part_number limit 1;
    elsif p_version.blob_id is not null then
        return next p_version.blob_id::text;
    end if;
end $$;

-- The delete marker that takes the place of a purged row in a branch. Its origin tells it from those of clients.
create or replace function purge_marker_for(p_purged object_version) returns object_version
language plpgsql as $$
declare
    marker object_version := without_versioning(delete_marker_of(p_purged.bucket_id, p_purged.key, gen_random_uuid()));
begin
    marker.modified := p_purged.modified;
    marker.since := p_purged.since;
    marker.origin := null_version();
    return marker;
end $$;

create or replace function is_purge_marker(p_version object_version) returns boolean
language sql immutable parallel safe
as $$ select p_version.delete_marker and p_version.origin is not null $$;

-- Deletes up to p_limit rows of a key for good, and the rows with the same content in the branches of the bucket and
-- in running changes. A delete marker is deleted after the objects that it hides, so no state shows one of them in
-- between. Returns how many of the rows of the bucket itself were objects, plus the objects that only branches had.
create or replace function purge_object(
    p_bucket uuid, p_key text, p_limit integer, p_reclaim_delay interval, out objects integer, out more boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_parts constant integer := 10000;
    b bucket;
    family uuid[] := '{}';
    level uuid[] := array[p_bucket];
    changes uuid[];
    locked snapshot;
    page object_version[];
    contents uuid[];
    fingerprints text[];
    member uuid;
    needs_markers boolean;
    gone object_version[] := '{}';
    v object_version;
    h object_history;
begin
    -- The steps of a change lock its row before the bucket, and uncount_staged_row needs that row.
    perform from bucket_change c
    where c.state = 'PREPARING' and array[c.bucket_id, c.source_id] && array(
            with recursive related (id) as (
                select p_bucket union all select branch.bucket_id from related join bucket branch on base_id = id)
            select id from related)
    order by c.change_id for update;
    while cardinality(level) > 0 loop
        perform lock_bucket_exclusively(id) from unnest(level) as id;
        family := family || level;
        level := array(select bucket_id from bucket where base_id = any (level) order by bucket_id);
    end loop;
    -- A merge into the base, or a restore into another bucket, must not stage or publish the object meanwhile.
    perform lock_bucket_exclusively(id) from unnest(array(
        select bucket_id from bucket_change where source_id = any (family) and state = 'PREPARING' order by 1)) as id;
    changes := array(
        select change_id from bucket where bucket_id = any (family) and change_id is not null
        union
        select change_id from bucket_change where source_id = any (family) and state = 'PREPARING');
    select * into b from bucket where bucket_id = p_bucket and not closed;
    if not found then
        perform refuse('NO_SUCH_BUCKET');
    elsif is_object(version_in(layers_of(b.base_id, b.base_at), p_key))
            -- Without the merged row, the next merge would not notice that the branch has deleted the object.
            or b.merged_at is not null and content_id(version_in(layers_of(p_bucket, b.merged_at), p_key))
                = content_id(version_in(layers_of(b.base_id, 'infinity'), p_key)) then
        perform refuse('INVALID_BUCKET_STATE', 'the bucket from which this branch was created has the object as well:'
            ' purge it there first');
    end if;
    perform settle_key(p_bucket, p_key);
    -- Otherwise the row that a visible change of a branch has replaced would be current again.
    perform apply_staged_row(branch, p_key) from bucket branch
    where branch.bucket_id = any (family[2:]) and branch.published is not null;
    if exists (
            select from object_version o where bucket_id = p_bucket and key = p_key and latest and is_held(o, false)
            union all
            select from object_version o
            where bucket_id = p_bucket and key = p_key and not latest and is_held(o, false)) then
        perform refuse('OBJECT_LOCKED', 'a version of the object is protected by retention or a legal hold');
    end if;
    select * into locked from snapshot s
    where s.bucket_id = any (family) and s.locked_until > now()
        and is_object(version_in(layers_of(s.bucket_id, s.at), p_key))
    order by s.locked_until desc limit 1;
    if found then
        perform refuse('OBJECT_LOCKED', format(
            'the snapshot "%s" contains the object and is locked until %s', locked.name,
            time_text(locked.locked_until)));
    end if;
    page := array(
        select version from object_history
        where bucket_id = p_bucket and key = p_key and not (version).delete_marker limit p_limit);
    if cardinality(page) = 0 then
        page := array(
            select o::object_version from object_version o
            where bucket_id = p_bucket and key = p_key and not latest order by ordinal limit p_limit);
    end if;
    more := cardinality(page) > 0;
    if more then
        p_limit := least(p_limit, (select most_parts / greatest(max(part_count), 1) from unnest(page)));
        page := page[:p_limit];
    else
        page := array(select version from object_history where bucket_id = p_bucket and key = p_key limit p_limit);
        more := cardinality(page) = p_limit;
        -- The history may have expired since a change staged one of its rows.
        page := page || array(
            select o::object_version from object_version o
            where key = p_key and latest and bucket_id = any (p_bucket || array(
                select change_id from bucket_change where change_id = b.change_id and source_id = any (family))));
        -- The same holds for what was merged, which its branch still has.
        page := page || array(
            select merged from merged_branches(p_bucket) branch, rows_of_key(branch.branch_id, p_key) merged
            where is_object(merged) and since_of(merged) <= branch.merged_until);
    end if;
    -- A copy of the key onto itself in a branch is another object with the same content.
    fingerprints := array(select content_fingerprints(listed) from unnest(page) as listed);
    contents := array(
        select content_id(listed) from unnest(page) as listed
        union
        select content_id(kept)
        from unnest(family[2:] || array_remove(changes, b.change_id)) as other, rows_of_key(other, p_key) kept
        where exists (select from content_fingerprints(kept) as fingerprint where fingerprint = any (fingerprints)));
    foreach member in array changes || family loop
        -- A purged row of a branch may have replaced another object, which must not appear in its place.
        needs_markers := member = any (family[2:]) and exists (
            select from (
                select version_in(layers_of(base_id, base_at), p_key) from bucket where bucket_id = member
                union all
                select rows_of_key(member, p_key)) as other (version)
            where is_object(version) and content_id(version) <> all (contents));
        for h in
            -- Each change of the tags has left a row. The next page finds those of the bucket itself that remain.
            delete from object_history where ctid = any (array(
                select ctid from object_history
                where bucket_id = member and key = p_key and content_id(version) = any (contents)
                limit case when member = p_bucket then p_limit end))
            returning *
        loop
            gone := gone || h.version;
            if needs_markers then
                insert into object_history (bucket_id, since, until, held_at, key, version)
                values (member, h.since, h.until, h.held_at, p_key, purge_marker_for(h.version));
                perform note_history(member, h.held_at > '-infinity', 0, metadata_size(p_key, null, null));
            end if;
            perform note_history(member, h.held_at > '-infinity', -(h.version).size, -metadata_size(h.version));
        end loop;
        for v in
            delete from object_version o
            where bucket_id = member and key = p_key and not latest and content_id(o) = any (contents) returning *
        loop
            gone := gone || v;
            perform note_purged_version(v);
        end loop;
        delete from object_version o
        where bucket_id = member and key = p_key and latest and content_id(o) = any (contents)
            and not exists (select from object_version where bucket_id = member and key = p_key and not latest)
        returning * into v;
        if found then
            gone := gone || v;
            if needs_markers then
                insert into object_version select * from purge_marker_for(v);
                perform note_usage(member, 0, 0, 0, 0, metadata_size(p_key, null, null));
            end if;
            if member = any (family) then
                perform note_purged_version(v);
            else
                perform uncount_staged_row(v);
            end if;
        end if;
    end loop;
    objects := (select count(*) from unnest(gone) where bucket_id = p_bucket and not delete_marker) + (
        select count(*) from (
            select content_id(one) from unnest(gone) as one where not delete_marker
            except select content_id(one) from unnest(gone) as one where bucket_id = p_bucket) as elsewhere);
    perform release_versions(gone, p_reclaim_delay);
    if give_up_object(changes || family, p_key, most_parts) then
        more := true;
    end if;
end $$;

-- Up to p_limit branches of a bucket, at any depth and each before its own branches, that have a row of an object with
-- this key: a current one, an earlier one, or a staged one.
create or replace function branches_with_key(p_bucket uuid, p_key text, p_limit integer) returns setof uuid
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
begin
    return query
    with recursive branch as (
        select bucket_id, change_id, 1 as depth from bucket where base_id = p_bucket
        union all
        select b.bucket_id, b.change_id, depth + 1 from branch join bucket b on b.base_id = branch.bucket_id)
    select bucket_id from branch
    where exists (
        select from unnest(array[branch.bucket_id, branch.change_id]) as member, rows_of_key(member, p_key) kept
        where not kept.delete_marker)
    order by depth, bucket_id limit p_limit;
end $$;

create or replace function note_purged_version(p_gone object_version) returns void
language plpgsql as $$
begin
    perform remember_commit(p_gone), add_event(p_gone, true), note_deleted_version(p_gone), note_usage(
        p_gone.bucket_id, -(p_gone.latest and not p_gone.delete_marker)::integer, -(not p_gone.delete_marker)::integer,
        -p_gone.size, 0, -metadata_size(p_gone));
end $$;

-- Marks the buckets in which clients have deleted or overwritten unusually many objects in the last hour: at five
-- times the highest rate of the week before, and at least 1,000, or 100 that were a tenth of the bucket. Only
-- deletions after the last restore count.
create or replace function note_mass_deletions() returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    least_rate constant integer := 20;
    active uuid;
    restored timestamptz;
    usual bigint;
    unusual record;
begin
    delete from removal_count where ctid = any (array(
        select ctid from removal_count where minute < now() - interval '8 days' limit 100000));
    update bucket set mass_deletion = null where mass_deletion < now() - interval '7 days';
    for active in
        select distinct bucket_id from removal_count where minute > now() - interval '5 minutes' and objects >= least_rate
    loop
        select coalesce(max(published), '-infinity') into restored from bucket_change
        where bucket_id = active and kind in ('RESTORE', 'UNDELETE');
        select coalesce(max(objects), 0) into usual from removal_count
        where bucket_id = active and minute <= now() - interval '1 hour';
        select min(minute) as minute, sum(objects) as objects into unusual from removal_count
        where bucket_id = active and minute > now() - interval '1 hour' and first_change > restored
            and objects >= greatest(least_rate, 5 * usual);
        if unusual.objects >= least(1000, greatest(100, (
                select (objects + unusual.objects) / 10 from bucket_usage where bucket_id = active))) then
            -- The deletions may have begun in the last seconds of the minute before.
            update bucket set mass_deletion = (
                select min(first_change) from removal_count
                where bucket_id = active and minute >= unusual.minute - interval '1 minute' and first_change > restored)
            where bucket_id = active and not coalesce(mass_deletion > greatest(restored, history_from), false);
        end if;
    end loop;
end $$;
