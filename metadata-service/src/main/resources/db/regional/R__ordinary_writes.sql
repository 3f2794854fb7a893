-- A shortcut for the commonest puts and deletions: one statement for each table serves a whole batch. It refuses
-- nothing, and leaves every write to which a rule applies to commit_object and delete_object. is_ordinary must exclude
-- the writes that a new rule concerns. CommitPathsIT compares the results, and StatementSpeedIT measures the cost.
--
-- Only the first write of a key in a batch takes the shortcut, so that the writes of a key stay in order.

-- A write is ordinary if its bucket, the request and the row that it replaces all are.
create or replace function is_ordinary(p_bucket bucket) returns boolean language sql immutable parallel safe as $$
    select p_bucket.versioning = versioning_off() and not p_bucket.layered and not p_bucket.closed
$$;

create or replace function is_ordinary(p_put put) returns boolean language sql immutable parallel safe as $$
    select (p_put.blob).blob_id is not null and p_put.conditions is null and p_put.extras is null
$$;

create or replace function is_ordinary(p_deletion deletion) returns boolean language sql immutable parallel safe as $$
    select num_nonnulls(
        p_deletion.version_id, p_deletion.if_match, p_deletion.if_unmodified_since, p_deletion.if_size,
        p_deletion.original_modified) = 0
$$;

create or replace function is_ordinary(p_row object_version) returns boolean language sql immutable parallel safe as $$
    select not p_row.copied and p_row.size > 0 and p_row.legal_hold is null and p_row.retention_mode is null
$$;

-- The row that place_version would store, if the put is ordinary; otherwise null.
create or replace function ordinary_version(p_bucket bucket, p_put put, p_present object_version)
returns object_version language plpgsql as $$
declare
    fresh object_version;
begin
    if is_ordinary(p_bucket) and is_ordinary(p_put) and is_ordinary(p_present) is not false then
        fresh := new_version(p_put);
        fresh.version_id := null_version();
        fresh.latest := true;
        fresh.ordinal := coalesce(p_present.ordinal, 1);
        fresh.modified := greatest(catalogue_clock(), p_present.modified);
        fresh.since := next_time(p_bucket.cut, p_present.since);
    end if;
    return fresh;
end $$;

-- Commits the ordinary puts of a bucket, and enters the time of each into p_committed, at its index in the batch.
create or replace function commit_ordinary_objects(
    p_bucket bucket, p_puts put[], p_keys text[], p_locked boolean[], p_commit_age interval,
    inout p_committed timestamptz[]
) language plpgsql as $$
declare
    presents object_version[] := array(
        select (
            select o::object_version from object_version o
            where bucket_id = p_bucket.bucket_id and key = wanted and latest)
        from unnest(p_keys) as wanted);
    one put;
    fresh object_version;
    candidates object_version[];
    blobs new_blob[];
    births timestamptz[];
    inserted uuid[];
    added object_version[];
    replaced object_version[];
begin
    for i in 1 .. cardinality(p_puts) loop
        one := p_puts[i];
        continue when not p_locked[i] or array_position(p_keys, one.key) < i or one.bucket_id <> p_bucket.bucket_id;
        fresh := ordinary_version(p_bucket, one, presents[i]);
        continue when fresh.key is null or check_id_ages(one, p_commit_age) is not null;
        candidates[i] := fresh;
        blobs := blobs || one.blob;
        births := births || fresh.modified;
    end loop;
    if blobs is not null then
        inserted := insert_blobs(blobs, births);
    end if;
    for i in 1 .. cardinality(p_puts) loop
        if candidates[i].blob_id = any (inserted) then
            added := added || candidates[i];
            replaced := replaced || presents[i];
            p_committed[i] := candidates[i].modified;
        end if;
    end loop;
    if added is not null then
        perform store_ordinary_writes(p_bucket, added, replaced);
    end if;
end $$;

-- Executes the ordinary deletions of a bucket, and returns their indexes in the batch.
create or replace function delete_ordinary_objects(
    p_bucket bucket, p_deletions deletion[], p_keys text[], p_locked boolean[]
) returns integer[] language plpgsql as $$
declare
    one deletion;
    keys text[];
    deleted object_version[];
    removed object_version;
    batch_indexes integer[];
begin
    for i in 1 .. cardinality(p_deletions) loop
        one := p_deletions[i];
        if p_locked[i] and array_position(p_keys, one.key) = i and one.bucket_id = p_bucket.bucket_id
                and is_ordinary(one) then
            keys := keys || one.key;
        end if;
    end loop;
    with gone as (
        delete from object_version o
        where o.bucket_id = p_bucket.bucket_id and o.key = any (keys) and o.latest and is_ordinary(o)
        returning o::object_version as version, key)
    select array_agg(version), array_agg(array_position(p_keys, key)) into deleted, batch_indexes from gone;
    if deleted is not null then
        for i in 1 .. cardinality(deleted) loop
            removed := deleted[i];
            removed.removed_by := p_deletions[batch_indexes[i]].author;
            deleted[i] := removed;
        end loop;
        perform store_ordinary_writes(p_bucket, null, deleted);
    end if;
    return batch_indexes;
end $$;

-- Stores p_added[i] in place of p_removed[i], which goes to the history, and records the usage of all in one row. A new
-- key has no removed row, and deletions, whose rows are gone already and have their removed_by, have no added ones.
create or replace function store_ordinary_writes(p_bucket bucket, p_added object_version[], p_removed object_version[])
returns void language plpgsql as $$
declare
    fresh object_version;
    gone object_version;
    until timestamptz;
    changed timestamptz;
    last_held timestamptz;
    held boolean;
    history object_history[] := '{}';
    added_bytes bigint := 0;
    added_metadata bigint := 0;
    removed_bytes bigint := 0;
    held_bytes bigint := 0;
    released_metadata bigint := 0;
    objects integer;
    authors text[];
    times timestamptz[];
    first_changed timestamptz;
    one_author boolean;
    old_objects integer := 0;
    events object_event[];
begin
    for i in 1 .. cardinality(p_removed) loop
        fresh := p_added[i];
        gone := p_removed[i];
        until := coalesce(fresh.since, next_time(p_bucket.cut, gone.since));
        changed := greatest(changed, until);
        first_changed := least(first_changed, until);
        times[i] := until;
        authors[i] := coalesce(fresh.author, gone.removed_by);
        added_bytes := added_bytes + coalesce(fresh.size, 0);
        added_metadata := added_metadata + metadata_size(fresh);
        if p_bucket.has_feed then
            events[i] := case when p_added is null then new_event('DELETE', null, gone, null, until, authors[i])
                else new_event('PUT', null, fresh, fresh, until, authors[i]) end;
        end if;
        continue when gone.key is null;
        gone.removed_by := authors[i];
        if last_held is null and gone.since <= p_bucket.cut then
            last_held := last_held_time(p_bucket.bucket_id, 'infinity');
        end if;
        held := gone.since <= last_held;
        history := history || (
            gone.bucket_id, gone.since, until, case when held then last_held else '-infinity' end, gone.key, gone
        )::object_history;
        removed_bytes := removed_bytes + gone.size;
        old_objects := old_objects + is_old(gone.modified, until)::integer;
        held_bytes := held_bytes + case when held then gone.size else 0 end;
        released_metadata := released_metadata + case when held then 0 else metadata_size(gone) end;
    end loop;
    if cardinality(history) = 0 then
        insert into object_version select * from unnest(p_added);
    else
        insert into object_history select * from unnest(history);
        perform store_latest(p_added) where p_added is not null;
    end if;
    if p_bucket.has_feed then
        perform add_events(p_bucket.bucket_id, events);
    end if;
    objects := coalesce(cardinality(p_added), 0) - cardinality(history);
    one_author := array_remove(authors, authors[1]) = '{}';
    insert into usage_delta (
        bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes,
        metadata_bytes, history_metadata_bytes, changed, removed, removed_old, author, first_changed, written, deleted)
    values (
        p_bucket.bucket_id, objects, objects, added_bytes - removed_bytes, 0, removed_bytes, held_bytes,
        added_metadata - released_metadata, released_metadata, changed, one_author::integer * cardinality(history),
        old_objects, authors[1], case when one_author then first_changed end,
        coalesce(cardinality(p_added), 0), (p_added is null)::integer * cardinality(history));
    if not one_author then
        perform note_ordinary_edits(p_bucket.bucket_id, authors, times, p_removed, p_added is null);
    end if;
end $$;

-- Counts the edits of a batch with several authors, in a row for each of them.
create or replace function note_ordinary_edits(
    p_bucket uuid, p_authors text[], p_times timestamptz[], p_removed object_version[], p_deletions boolean
) returns void language plpgsql as $$
begin
    insert into usage_delta (
        bucket_id, objects, versions, bytes, pending_bytes, author, first_changed, changed, removed, written, deleted)
    select p_bucket, 0, 0, 0, 0, edit.author, min(edit.at), max(edit.at), count(p_removed[edit.batch_index].key),
        count(*) filter (where not p_deletions), count(*) filter (where p_deletions)
    from unnest(p_authors, p_times) with ordinality as edit (author, at, batch_index) group by edit.author;
end $$;
