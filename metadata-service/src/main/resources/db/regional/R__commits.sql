-- PutObject and CopyObject. docs/CATALOGUE.md shows the tables and the life of a row.

-- Commits puts that have arrived together, each as if it was alone, and returns a row for each, in their order. They
-- share the round trip and the flush of one transaction. If one of several would have to wait for a lock, its outcome
-- is BUSY, and the caller sends it alone.
create or replace function commit_objects(p_puts put[], p_commit_age interval, p_reclaim_delay interval)
returns setof put_result
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    one put;
    buckets uuid[];
    keys text[];
    locked boolean[];
    b bucket;
    committed timestamptz[];
begin
    if cardinality(p_puts) = 1 then
        perform lock_key(p_puts[1].bucket_id, p_puts[1].key);
        return next commit_object(p_puts[1], false, p_commit_age, p_reclaim_delay);
        return;
    end if;
    foreach one in array p_puts loop
        buckets := buckets || one.bucket_id;
        keys := keys || one.key;
    end loop;
    locked := lock_keys(buckets, keys);
    for b in select * from bucket k where k.bucket_id = any (buckets) and is_ordinary(k) loop
        committed := commit_ordinary_objects(b, p_puts, keys, locked, p_commit_age, committed);
    end loop;
    for i in 1 .. cardinality(p_puts) loop
        return next case
            when committed[i] is not null then ('OK', null_version(), committed[i], false)::put_result
            when locked[i] then commit_object(p_puts[i], true, p_commit_age, p_reclaim_delay)
            else refused_put('BUSY') end;
    end loop;
end $$;

create or replace function refused_put(p_outcome text) returns put_result language sql immutable parallel safe
as $$ select (p_outcome, null, null, null)::put_result $$;

-- Makes a put visible, or refuses it. A put that was sent before gets the same answer again. The caller holds the lock
-- of the key.
create or replace function commit_object(p_put put, p_in_batch boolean, p_commit_age interval, p_reclaim_delay interval)
returns put_result language plpgsql as $$
declare
    new_blob_id uuid := (p_put.blob).blob_id;
    b bucket;
    present object_version;
    refusal text;
    ordinary object_version;
    blob_is_new boolean;
    stored object_version;
begin
    select * into b from bucket where bucket_id = p_put.bucket_id and not closed;
    if p_in_batch and (b.layered or p_put.extras ? 'lost_blob') then
        -- Settling a key and replacing lost content have to wait for blobs.
        return refused_put('BUSY');
    elsif not found then
        return refused_put('NO_SUCH_BUCKET');
    elsif b.layered then
        perform settle_key(b.bucket_id, p_put.key);
    end if;
    select * into present from object_version where bucket_id = b.bucket_id and key = p_put.key and latest;
    refusal := coalesce(
        check_preconditions(present, p_put.conditions),
        case when p_put.extras is not null then check_replica(b.bucket_id, p_put.key, p_put.extras) end,
        check_id_ages(p_put, p_commit_age));
    if refusal is null and new_blob_id is not null then
        ordinary := ordinary_version(b, p_put, present);
        blob_is_new := new_blob_id = any (
            insert_blobs(array[p_put.blob], array[coalesce(ordinary.modified, catalogue_clock())]));
    end if;
    if blob_is_new is not true then
        stored := earlier_commit(b.versioning, present, b.bucket_id, p_put.key, p_put.commit_id, new_blob_id);
    end if;
    if stored.commit_id is not null then
        perform wait_for_standbys();
    elsif refusal is not null then
        return refused_put(refusal);
    elsif ordinary.key is not null then
        stored := ordinary;
        perform store_ordinary_writes(b, array[stored], array[present]);
    else
        stored := place_version(b.versioning, present, new_version(p_put), '{}', '{}', p_reclaim_delay);
    end if;
    return ('OK', stored.version_id, stored.modified, b.versioning <> versioning_off())::put_result;
end $$;

-- The version that this commit made when it was sent before, or what is remembered of it. commit_id is null for a new
-- commit.
create or replace function earlier_commit(
    p_versioning smallint, p_current object_version, p_bucket uuid, p_key text, p_commit uuid, p_blob uuid
) returns object_version
language plpgsql as $$
declare
    earlier object_version;
begin
    if p_current.commit_id = p_commit then
        return p_current;
    end if;
    select * into earlier from object_version
    where bucket_id = p_bucket and key = p_key and not latest and version_id in (p_commit, null_version())
        and commit_id = p_commit;
    if found then
        return earlier;
    end if;
    select version_id, modified, size, etag
    into earlier.version_id, earlier.modified, earlier.size, earlier.etag
    from spent_commit where commit_id = p_commit and bucket_id = p_bucket;
    if not found then
        select case when p_versioning = versioning_enabled() then p_commit else null_version() end, born
        into earlier.version_id, earlier.modified from blob where blob_id = p_blob;
    end if;
    if found then
        earlier.commit_id := p_commit;
    end if;
    return earlier;
end $$;

-- A copy is another version that refers to the same blobs.
create or replace function copy_object(
    p_source copy_source, p_put put, p_commit_age interval, p_reclaim_delay interval,
    out outcome text, out stored object_version, out versioned boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
    present object_version;
    source record;
begin
    perform lock_key(p_put.bucket_id, p_put.key);
    select * into b from bucket where bucket_id = p_put.bucket_id and not closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    versioned := b.versioning <> versioning_off();
    perform settle_key(b.bucket_id, p_put.key);
    present := find_version(b.bucket_id, p_put.key, null);
    stored := earlier_commit(b.versioning, present, b.bucket_id, p_put.key, p_put.commit_id, null);
    if stored.commit_id is not null then
        perform wait_for_standbys();
        outcome := 'OK';
        return;
    end if;
    outcome := coalesce(check_id_ages(p_put, p_commit_age), check_preconditions(present, p_put.conditions));
    if outcome is not null then
        return;
    end if;
    select * into source from lock_source(p_source);
    outcome := coalesce(source.refusal, 'OK');
    if outcome = 'OK' then
        stored := copy_version(source.version, p_source, p_put);
        stored := place_version(b.versioning, present, stored, source.blobs, '{}', p_reclaim_delay);
    end if;
end $$;

-- Reads the source of a copy and locks its blobs. If one of them is no longer live, the source was deleted in between,
-- and the function reads it again.
create or replace function lock_source(
    p_source copy_source, out refusal text, out version object_version, out blobs uuid[]
) language plpgsql as $$
declare
    alive bigint;
begin
    for attempt in 1 .. 5 loop
        version := visible_version(p_source.bucket_id, p_source.at, p_source.key, p_source.version_id);
        refusal := coalesce(
            check_object(version, p_source.version_id), check_preconditions(version, p_source.conditions));
        if refusal is not null then
            return;
        end if;
        blobs := blobs_of(version);
        perform from blob where blob_id = any (blobs) order by blob_id for update;
        select count(*) into alive from blob where blob_id = any (blobs) and state = blob_live();
        if alive = (select count(distinct id) from unnest(blobs) as id)
                and (version.part_count = 0 or version.part_count = (
                    select count(*) from version_part
                    where bucket_id = version.bucket_id and commit_id = version.commit_id)) then
            return;
        end if;
    end loop;
    refusal := 'CONFLICT';
end $$;

-- Returns the row for a put that takes its content from another version, and copies the parts.
create or replace function copy_version(p_original object_version, p_source copy_source, p_put put)
returns object_version language plpgsql as $$
declare
    fresh object_version := new_version(p_put);
begin
    fresh.copied := true;
    fresh.blob_id := p_original.blob_id;
    fresh.part_count := p_original.part_count;
    fresh.size := p_original.size;
    fresh.etag := p_original.etag;
    fresh.checksums := p_original.checksums;
    fresh.encryption := coalesce(fresh.encryption, p_original.encryption);
    if p_source.keeps_attributes then
        fresh.attributes := p_original.attributes;
    end if;
    if p_source.keeps_tags then
        fresh.tags := p_original.tags;
    end if;
    if fresh.part_count > 0 then
        insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag, checksums)
        select fresh.bucket_id, fresh.commit_id, part_number, start, size, blob_id, etag, checksums
        from version_part where bucket_id = p_original.bucket_id and commit_id = p_original.commit_id;
    end if;
    return fresh;
end $$;
