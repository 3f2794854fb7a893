-- Whether a put changes only the row of its key, the history and the usage: by its bucket, and by the row it replaces.
create or replace function is_ordinary(p_bucket bucket) returns boolean language sql immutable parallel safe
as $$ select p_bucket.versioning = 0 and p_bucket.notifications is null and not p_bucket.layered and not p_bucket.closed $$;

create or replace function is_ordinary(p_row object_version) returns boolean language sql immutable parallel safe
as $$ select not p_row.copied and p_row.size > 0 and p_row.legal_hold is null and p_row.retention_mode is null $$;

-- PutObject: makes new versions visible, each as if it was committed alone. Puts that arrive together share the round
-- trip and the flush of one transaction.
--
-- If there are several, none of them waits for a bucket, a key or a blob: its outcome is BUSY, and
-- the caller sends it alone. So a key that is locked for long delays no other key, and there are no deadlocks among
-- keys.
--
-- p_oldest and p_newest are the earliest and the latest time in the ids of the commit and its shards.
drop function if exists commit_objects(
    uuid[], text[], uuid[], bigint[], text[], text[], text[], text[], text[], uuid[], uuid[], bigint[], smallint[],
    smallint[], integer[], bytea[], bytea[], boolean[], timestamptz[], timestamptz[], text[], text[], interval,
    interval);
create or replace function commit_objects(
    p_buckets uuid[], p_keys text[], p_commits uuid[], p_sizes bigint[], p_etags text[], p_checksums text[],
    p_attributes text[], p_tags text[], p_extras text[], p_writers uuid[], p_blobs uuid[], p_lengths bigint[],
    p_data smallint[], p_parity smallint[], p_unit_bytes integer[], p_placements bytea[], p_strays bytea[],
    p_repairs boolean[], p_oldest timestamptz[], p_newest timestamptz[], p_if_match text[], p_if_none_match text[],
    p_if_unmodified_since timestamptz[], p_commit_age interval, p_reclaim_delay interval
) returns table (place integer, outcome text, version_id uuid, modified timestamptz, versioned boolean)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    alone boolean := cardinality(p_buckets) = 1;
    locked boolean[] := '{true}';
    done integer[] := '{}';
    b bucket;
    batch_time timestamptz;
    last_held timestamptz;
    metadata bigint;
    -- The metadata of the replaced row, unless a time holds it.
    released bigint;
    former record;
    put record;
    present object_version;
    fresh object_version;
    may_be_repeated boolean;
begin
    if late_blob_bound(now()) > any (p_blobs) then
        insert into changed_blob (blob_id) select id from unnest(p_blobs) as id where id < late_blob_bound(now());
    end if;
    -- The commonest case is an object of one blob, without versioning and conditions, that is new or replaces one like
    -- it. place_version would do the same at a higher cost. A batch needs one statement for each bucket. For a single
    -- put, simple statements cost less than the start of that one (StatementSpeedIT).
    if alone then
        perform lock_key(p_buckets[1], p_keys[1]);
        select k.cut, o.size, o.modified, o.since, o::object_version as present into former
        from bucket k left join object_version o on o.bucket_id = p_buckets[1] and o.key = p_keys[1] and o.latest
        where k.bucket_id = p_buckets[1] and is_ordinary(k) and (o.key is null or is_ordinary(o));
        if found and p_blobs[1] is not null and p_strays[1] is null and not p_repairs[1]
                and num_nonnulls(p_extras[1], p_if_match[1], p_if_none_match[1], p_if_unmodified_since[1]) = 0
                and check_id_ages(p_oldest[1], p_newest[1], p_commit_age) is null then
            modified := greatest(catalogue_clock(), former.modified);
            batch_time := next_time(former.cut, former.since);
            insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
            values (p_blobs[1], p_lengths[1], modified, 1, p_unit_bytes[1], p_data[1], p_parity[1], 1, p_placements[1])
            on conflict (blob_id) do nothing;
            -- The blob exists if the commit was sent before.
            if found then
                metadata := metadata_size(p_keys[1], p_attributes[1]::jsonb, p_tags[1]::jsonb);
                if former.size is null then
                    insert into object_version (
                        bucket_id, version_id, commit_id, blob_id, written_by, size, ordinal, modified, since,
                        part_count, latest, delete_marker, copied, key, etag, checksums, attributes, tags)
                    values (
                        p_buckets[1], null_version(), p_commits[1], p_blobs[1], p_writers[1], p_sizes[1], 1, modified,
                        batch_time, 0, true, false, false, p_keys[1], p_etags[1], p_checksums[1]::jsonb,
                        p_attributes[1]::jsonb, p_tags[1]::jsonb);
                    insert into usage_delta (
                        bucket_id, objects, versions, bytes, pending_bytes, metadata_bytes, changed)
                    values (p_buckets[1], 1, 1, p_sizes[1], 0, metadata, batch_time);
                else
                    present := former.present;
                    last_held := case when since_of(present) <= former.cut
                        then holding_time(present, batch_time) else '-infinity' end;
                    released := case when last_held = '-infinity' then metadata_size(present) else 0 end;
                    insert into object_history (bucket_id, since, until, held_at, key, version)
                    values (p_buckets[1], since_of(present), batch_time, last_held, p_keys[1], present);
                    update object_version set
                        commit_id = p_commits[1], blob_id = p_blobs[1], written_by = p_writers[1], size = p_sizes[1],
                        modified = commit_objects.modified, since = batch_time, part_count = 0, etag = p_etags[1],
                        checksums = p_checksums[1]::jsonb, attributes = p_attributes[1]::jsonb,
                        tags = p_tags[1]::jsonb, encryption = null, tags_changed = null, retention_changed = null,
                        legal_hold_changed = null, origin = null
                    where bucket_id = p_buckets[1] and key = p_keys[1] and latest;
                    insert into usage_delta (
                        bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes,
                        metadata_bytes, history_metadata_bytes, changed, removed)
                    values (
                        p_buckets[1], 0, 0, p_sizes[1] - former.size, 0, former.size,
                        case when last_held = '-infinity' then 0 else former.size end, metadata - released, released,
                        batch_time, 1);
                end if;
                place := 1;
                outcome := 'OK';
                version_id := null_version();
                versioned := false;
                return next;
                return;
            end if;
        end if;
    else
        locked := array(select try_lock_key(id, key) from unnest(p_buckets, p_keys) as one (id, key));
    end if;
    for b in select * from bucket k where not alone and k.bucket_id = any (p_buckets) and is_ordinary(k)
    loop
        batch_time := next_time(b.cut, null);
        last_held := case when b.cut > '-infinity' then last_held_time(b.bucket_id, 'infinity') else b.cut end;
        for place, modified in
            with ordinary as (
                select one.*, o.version as present, coalesce(o.size, 0) as present_size,
                    coalesce(o.since, o.modified) <= last_held as held,
                    greatest(catalogue_clock(), o.modified) as modified,
                    greatest(batch_time, o.since + interval '1 microsecond') as since
                from generate_subscripts(p_keys, 1) as i
                cross join lateral (select i as place, p_keys[i] as key, p_blobs[i] as blob_id, p_sizes[i] as size) one
                left join lateral (
                    select v::object_version as version, v.size, v.modified, v.since, is_ordinary(v) as ordinary
                    from object_version v
                    where v.bucket_id = b.bucket_id and v.key = one.key and v.latest offset 0) o on true
                where locked[i] and p_buckets[i] = b.bucket_id and array_position(p_keys, one.key) = i
                    and one.blob_id is not null and p_strays[i] is null and not p_repairs[i]
                    and num_nonnulls(p_extras[i], p_if_match[i], p_if_none_match[i], p_if_unmodified_since[i]) = 0
                    and check_id_ages(p_oldest[i], p_newest[i], p_commit_age) is null
                    and o.ordinary is not false
            ), born as (
                -- The blob exists if the commit was sent before.
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select blob_id, p_lengths[place], modified, 1, p_unit_bytes[place], p_data[place], p_parity[place], 1,
                    p_placements[place]
                from ordinary on conflict (blob_id) do nothing returning blob_id
            ), new as (
                select * from ordinary where blob_id = any (array(select blob_id from born))
            ), kept as (
                insert into object_history (bucket_id, since, until, held_at, key, version)
                select b.bucket_id, since_of(new.present), since, case when held then last_held else '-infinity' end,
                    key, new.present
                from new where present_size > 0
            ), stored as (
                insert into object_version as v (
                    bucket_id, version_id, commit_id, blob_id, written_by, size, ordinal, modified, since, part_count,
                    latest, delete_marker, copied, key, etag, checksums, attributes, tags)
                select b.bucket_id, null_version(), p_commits[place], blob_id, p_writers[place], size, 1, modified,
                    since, 0, true, false, false, key, p_etags[place], p_checksums[place]::jsonb,
                    p_attributes[place]::jsonb, p_tags[place]::jsonb
                from new
                on conflict (bucket_id, key) where latest do update set
                    commit_id = excluded.commit_id, blob_id = excluded.blob_id, written_by = excluded.written_by,
                    size = excluded.size, modified = excluded.modified, since = excluded.since, part_count = 0,
                    etag = excluded.etag, checksums = excluded.checksums, attributes = excluded.attributes,
                    tags = excluded.tags, encryption = null, tags_changed = null, retention_changed = null,
                    legal_hold_changed = null, origin = null
                returning metadata_size(key, attributes, tags) as size
            ), counted as (
                insert into usage_delta (
                    bucket_id, objects, versions, bytes, pending_bytes, history_bytes, changed, removed, snapshot_bytes,
                    metadata_bytes, history_metadata_bytes)
                select b.bucket_id, count(*) filter (where present_size = 0), count(*) filter (where present_size = 0),
                    sum(size - present_size), 0, sum(present_size), max(since), count(*) filter (where present_size > 0),
                    coalesce(sum(present_size) filter (where held), 0),
                    (select sum(stored.size) from stored)
                        - coalesce(sum(metadata_size(new.present)) filter (where not held), 0),
                    coalesce(sum(metadata_size(new.present)) filter (where not held), 0)
                from new having count(*) > 0
            )
            select place, modified from new
        loop
            outcome := 'OK';
            version_id := null_version();
            versioned := false;
            done := done || place;
            return next;
        end loop;
    end loop;
    if cardinality(done) = cardinality(p_buckets) then
        return;
    end if;
    for put in
        select * from unnest(
            p_buckets, p_keys, p_commits, p_sizes, p_etags, p_checksums::jsonb[], p_attributes::jsonb[],
            p_tags::jsonb[], p_extras::jsonb[], p_writers, p_blobs, p_lengths, p_data, p_parity, p_unit_bytes,
            p_placements, p_strays, p_repairs, p_oldest, p_newest, p_if_match, p_if_none_match,
            p_if_unmodified_since, locked)
            with ordinality as one (
                bucket_id, key, commit_id, size, etag, checksums, attributes, tags, extras, written_by, blob_id,
                length, data, parity, unit_bytes, placement, strays, repair, oldest, newest, if_match, if_none_match,
                if_unmodified_since, has_lock, place)
        where one.place <> all (done)
    loop
        place := put.place;
        version_id := null;
        modified := null;
        select * into b from bucket where bucket_id = put.bucket_id and not closed;
        -- Settling a key and replacing lost content have to wait for blobs.
        outcome := case
            when not put.has_lock or not alone and (b.layered or put.extras ? 'lost_blob') then 'BUSY'
            when not found then 'NO_SUCH_BUCKET' end;
        if outcome is not null then
            return next;
            continue;
        elsif b.layered then
            perform settle_key(put.bucket_id, put.key);
        end if;
        versioned := b.versioning <> 0;
        modified := catalogue_clock();
        select * into present from object_version o where o.bucket_id = put.bucket_id and o.key = put.key and o.latest;
        outcome := coalesce(
            check_preconditions(
                is_object(present), present.etag, present.modified, present.size, put.if_match, put.if_none_match,
                null, put.if_unmodified_since, null),
            check_replica(put.bucket_id, put.key, put.extras),
            check_id_ages(put.oldest, put.newest, p_commit_age));
        -- True if no blob was inserted: the object is empty, the commit is refused, or it was sent before.
        may_be_repeated := put.blob_id is null or outcome is not null;
        if not may_be_repeated then
            insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement, sha256)
            values (
                put.blob_id, put.length, modified, 1, put.unit_bytes, put.data, put.parity, 1, put.placement,
                decode(put.extras ->> 'sha256', 'hex'))
            on conflict (blob_id) do nothing;
            may_be_repeated := not found;
        end if;
        if may_be_repeated then
            fresh := earlier_commit(b.versioning, present, put.bucket_id, put.key, put.commit_id, put.blob_id);
            if fresh.commit_id is not null then
                perform wait_for_standbys();
                outcome := 'OK';
                version_id := fresh.version_id;
                modified := fresh.modified;
            end if;
            if outcome is not null then
                return next;
                continue;
            end if;
        end if;
        fresh := null;
        fresh.bucket_id := put.bucket_id;
        fresh.key := put.key;
        fresh.commit_id := put.commit_id;
        fresh.blob_id := put.blob_id;
        fresh.written_by := put.written_by;
        fresh.size := put.size;
        fresh.part_count := 0;
        fresh.delete_marker := false;
        fresh.copied := false;
        fresh.etag := put.etag;
        fresh.checksums := put.checksums;
        fresh.attributes := put.attributes;
        fresh.tags := put.tags;
        if put.extras is not null then
            fresh := jsonb_populate_record(fresh, put.extras);
        end if;
        fresh := place_version(b.versioning, present, fresh, '{}', '{}', p_reclaim_delay);
        version_id := fresh.version_id;
        modified := fresh.modified;
        if put.strays is not null then
            perform record_stray_shards(put.blob_id, put.strays);
        end if;
        if put.repair then
            insert into outbox (type, subject, due)
            values (task_type('REPAIR_BLOB'), put.blob_id::text, clock_timestamp());
        end if;
        outcome := 'OK';
        return next;
    end loop;
end $$;

-- A copy is another version that refers to the same blobs. The function reads the source and locks its blobs. If one of
-- them is no longer live, the source was deleted in between, and the function reads it again.
drop function if exists copy_object(
    uuid, text, uuid, text, text, timestamptz, timestamptz, uuid, text, uuid, boolean, jsonb, boolean, jsonb, uuid,
    timestamptz, text, text, interval, interval, jsonb);
drop function if exists copy_object(
    uuid, text, uuid, text, text, timestamptz, timestamptz, uuid, text, uuid, boolean, jsonb, boolean, jsonb, uuid,
    timestamptz, text, text, timestamptz, interval, interval, jsonb);
create or replace function copy_object(
    p_source_bucket uuid, p_source_key text, p_source_version uuid,
    p_source_if_match text, p_source_if_none_match text, p_source_if_modified_since timestamptz,
    p_source_if_unmodified_since timestamptz,
    p_bucket uuid, p_key text, p_commit uuid, p_new_attributes boolean, p_attributes jsonb, p_new_tags boolean,
    p_tags jsonb, p_written_by uuid, p_birth timestamptz, p_if_match text, p_if_none_match text,
    p_if_unmodified_since timestamptz, p_commit_age interval, p_reclaim_delay interval, p_extras jsonb,
    p_source_at text default null,
    out outcome text, out version_id uuid, out modified timestamptz, out versioned boolean, out etag text,
    out size bigint, out checksums jsonb
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    versioning smallint;
    present object_version;
    source object_version;
    fresh object_version;
    blobs uuid[];
    attempts integer := 0;
    alive integer;
begin
    perform lock_key(p_bucket, p_key);
    select b.versioning into versioning from bucket b where b.bucket_id = p_bucket and not b.closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    versioned := versioning <> 0;
    perform settle_key(p_bucket, p_key);
    select * into present from object_version o where o.bucket_id = p_bucket and o.key = p_key and o.latest;
    fresh := earlier_commit(versioning, present, p_bucket, p_key, p_commit, null);
    if fresh.commit_id is not null then
        perform wait_for_standbys();
        outcome := 'OK';
        version_id := fresh.version_id;
        modified := fresh.modified;
        etag := fresh.etag;
        size := fresh.size;
        checksums := fresh.checksums;
        return;
    end if;
    outcome := coalesce(
        check_id_ages(p_birth, p_birth, p_commit_age),
        check_preconditions(
            present.key is not null and not present.delete_marker, present.etag, present.modified, present.size,
            p_if_match, p_if_none_match, null, p_if_unmodified_since, null));
    if outcome is not null then
        return;
    end if;
    loop
        source := visible_version(p_source_bucket, p_source_at, p_source_key, p_source_version);
        if source.key is null or (source.delete_marker and p_source_version is null) then
            outcome := case when p_source_version is null then 'NO_SUCH_KEY' else 'NO_SUCH_VERSION' end;
            return;
        elsif source.delete_marker then
            outcome := 'METHOD_NOT_ALLOWED';
            return;
        end if;
        outcome := check_preconditions(
            true, source.etag, source.modified, source.size, p_source_if_match, p_source_if_none_match,
            p_source_if_modified_since, p_source_if_unmodified_since, null);
        if outcome is not null then
            return;
        end if;
        blobs := blobs_of(source);
        perform from blob b where b.blob_id = any (blobs) order by b.blob_id for update;
        select count(*) into alive from blob b where b.blob_id = any (blobs) and b.state = 1;
        exit when alive = (select count(distinct id) from unnest(blobs) as id)
            and (source.part_count = 0
                or source.part_count = (
                    select count(*) from version_part p
                    where p.bucket_id = source.bucket_id and p.commit_id = source.commit_id));
        attempts := attempts + 1;
        if attempts = 5 then
            outcome := 'CONFLICT';
            return;
        end if;
    end loop;
    fresh := source;
    fresh.bucket_id := p_bucket;
    fresh.key := p_key;
    fresh.commit_id := p_commit;
    fresh.version_id := null;
    fresh.modified := null;
    fresh.since := null;
    fresh.origin := null;
    fresh.written_by := p_written_by;
    fresh.copied := true;
    fresh.legal_hold := null;
    fresh.retention_mode := null;
    fresh.retain_until := null;
    fresh.tags_changed := null;
    fresh.retention_changed := null;
    fresh.legal_hold_changed := null;
    if p_new_attributes then
        fresh.attributes := p_attributes;
    end if;
    if p_new_tags then
        fresh.tags := p_tags;
    end if;
    if p_extras is not null then
        fresh := jsonb_populate_record(fresh, p_extras);
    end if;
    if source.part_count > 0 then
        insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag, checksums)
        select p_bucket, p_commit, p.part_number, p.start, p.size, p.blob_id, p.etag, p.checksums
        from version_part p where p.bucket_id = source.bucket_id and p.commit_id = source.commit_id;
    end if;
    fresh := place_version(versioning, present, fresh, blobs, '{}', p_reclaim_delay);
    outcome := 'OK';
    version_id := fresh.version_id;
    modified := fresh.modified;
    etag := fresh.etag;
    size := fresh.size;
    checksums := fresh.checksums;
end $$;
