-- A frozen copy of functions that a database of version 25 keeps after its upgrade, for EarlierWritesIT. The present
-- ones are in src/main. Delete this file together with the patch at the end of R__2_events.sql.

create or replace function check_preconditions(
    p_present boolean, p_etag text, p_modified timestamptz, p_size bigint,
    p_if_match text, p_if_none_match text, p_if_modified_since timestamptz, p_if_unmodified_since timestamptz,
    p_if_size bigint
) returns text language plpgsql stable as $$
begin
    if p_if_match is not null then
        if not p_present then
            return 'NO_SUCH_KEY';
        elsif p_if_match not in ('*', p_etag) then
            return 'PRECONDITION_FAILED';
        end if;
    elsif p_if_unmodified_since is not null and p_present
            and date_trunc('second', p_modified) > p_if_unmodified_since then
        return 'PRECONDITION_FAILED';
    end if;
    if p_if_none_match is not null then
        if p_present and p_if_none_match in ('*', p_etag) then
            return 'PRECONDITION_FAILED';
        end if;
    elsif p_if_modified_since is not null and p_present
            and date_trunc('second', p_modified) <= p_if_modified_since then
        return 'PRECONDITION_FAILED';
    end if;
    if p_if_size is not null and p_present and p_size <> p_if_size then
        return 'PRECONDITION_FAILED';
    end if;
    return null;
end $$;

create or replace function add_event(p_version object_version, p_deleted boolean) returns void
language plpgsql as $$
begin
    insert into event (bucket_id, type, key, version_id, size, etag, written_by, occurred)
    select b.bucket_id,
        case
            when p_deleted or p_version.delete_marker and b.versioning = 0 then 'ObjectRemoved:Delete'
            when p_version.delete_marker then 'ObjectRemoved:DeleteMarkerCreated'
            when p_version.copied then 'ObjectCreated:Copy'
            when p_version.part_count > 0 then 'ObjectCreated:CompleteMultipartUpload'
            else 'ObjectCreated:Put' end,
        p_version.key, p_version.version_id, p_version.size, p_version.etag, p_version.written_by, catalogue_clock()
    from bucket b where b.bucket_id = p_version.bucket_id and b.notifications is not null;
end $$;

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
        if gone.key is null then
            return;
        end if;
        if gone.delete_marker and (p_version is null or p_if_match is not null or p_if_size is not null)
                or p_if_match not in ('*', gone.etag)
                or date_trunc(
                    case when date_trunc('second', p_if_unmodified_since) = p_if_unmodified_since
                        then 'second' else 'milliseconds' end,
                    gone.modified) > p_if_unmodified_since
                or gone.size <> p_if_size then
            outcome := 'PRECONDITION_FAILED';
            return;
        end if;
    end if;
    if (over_quota or current_setting('anvil.disk_full', true) = 'on') and versioned and p_event then
        if p_version is null and coalesce(present.delete_marker, true)
                or p_version is not null and gone.key is null and remembers_deletions(p_bucket) then
            outcome := case when over_quota then 'QUOTA_EXCEEDED' else 'STORAGE_FULL' end;
            return;
        end if;
    end if;
    if branch and gone.key is not null then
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

-- V27 recognizes such a database by this name.
create function lease_versions() returns integer return 0;
