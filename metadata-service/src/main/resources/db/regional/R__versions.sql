-- The version with this id, or the latest one if p_version is null. All columns are null if it does not exist.
create or replace function find_version(p_bucket uuid, p_key text, p_version uuid) returns object_version
language plpgsql stable as $$
declare
    answer object_version;
begin
    select * into answer from object_version where bucket_id = p_bucket and key = p_key and latest;
    if p_version is not null and answer.version_id is distinct from p_version then
        answer := null;
        select * into answer from object_version
        where bucket_id = p_bucket and key = p_key and version_id = p_version and not latest;
    end if;
    return answer;
end $$;

-- Whether retention or a legal hold forbids deleting the version.
create or replace function is_held(p_version object_version, p_bypass_governance boolean) returns boolean
language sql stable as $$
    select coalesce(p_version.legal_hold, false)
        or coalesce(
            p_version.retain_until > clock_timestamp()
                and (p_version.retention_mode = 2 or not p_bypass_governance),
            false)
$$;

-- Retention, legal hold and encryption of a version, and the times of their changes, as one document, named like the
-- columns; null if it has none. A column that is added later needs no new parameter.
create or replace function protection_of(p_version object_version) returns jsonb language sql stable parallel safe as $$
    select case when p_version.legal_hold is null and p_version.retention_mode is null and p_version.encryption is null
            and p_version.tags_changed is null and p_version.retention_changed is null
        then null
        else jsonb_strip_nulls(jsonb_build_object(
            'legal_hold', p_version.legal_hold, 'retention_mode', p_version.retention_mode,
            'retain_until', p_version.retain_until, 'encryption', p_version.encryption,
            'tags_changed', p_version.tags_changed, 'retention_changed', p_version.retention_changed,
            'legal_hold_changed', p_version.legal_hold_changed))
        end
$$;

-- Evaluates the conditions of a request against the current version: null if they hold, else the outcome. HTTP dates
-- have whole seconds.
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

-- Rule C, by the times in the ids of shards and commits and by the catalogue's clock: null, or the outcome. An id from
-- the future would still be accepted after its commit was forgotten; a clock may be fast by some minutes.
create or replace function check_id_ages(p_oldest timestamptz, p_newest timestamptz, p_commit_age interval) returns text
language plpgsql as $$
begin
    if p_oldest < clock_timestamp() - p_commit_age then
        return 'SHARD_TOO_OLD';
    elsif p_newest > clock_timestamp() + interval '15 minutes' then
        return 'BORN_IN_FUTURE';
    end if;
    return null;
end $$;

-- The blobs that a version refers to.
create or replace function blobs_of(p_version object_version) returns uuid[]
language plpgsql stable as $$
begin
    if p_version.part_count > 0 then
        return (
            select coalesce(array_agg(blob_id) filter (where blob_id is not null), '{}')
            from version_part
            where bucket_id = p_version.bucket_id and commit_id = p_version.commit_id);
    elsif p_version.blob_id is not null then
        return array[p_version.blob_id];
    end if;
    return '{}';
end $$;

drop function if exists remove_version_references(object_version);

-- Called when the row of a version is deleted or overwritten: remembers its commit if no blob does.
create or replace function remember_commit(p_version object_version) returns void
language plpgsql as $$
begin
    if p_version.copied
            or (p_version.blob_id is null and p_version.part_count = 0 and not p_version.delete_marker) then
        insert into spent_commit (commit_id, bucket_id, version_id, modified, size, etag)
        values (
            p_version.commit_id, p_version.bucket_id, p_version.version_id, p_version.modified, p_version.size,
            p_version.etag)
        on conflict do nothing;
    end if;
end $$;

drop function if exists is_stored_replica(uuid, text, jsonb);
drop function if exists check_replica(uuid, text, jsonb, bigint, text);

-- Why a replica with these columns cannot be stored: null, or the outcome. If it arrived twice at the same time, it has
-- to be sent again, so that its settings are merged. Of the versions from before versioning, which have the same id,
-- the newest one counts, and buckets that never had versioning can take them as well. restore_content checks the
-- content of a repair.
create or replace function check_replica(p_bucket uuid, p_key text, p_extras jsonb) returns text
language plpgsql stable as $$
declare
    replica uuid := (p_extras ->> 'version_id')::uuid;
    written timestamptz := (p_extras ->> 'modified')::timestamptz;
    stored object_version;
begin
    if replica is null then
        return null;
    end if;
    perform from bucket
    where bucket_id = p_bucket and (versioning = 1 or versioning = 0 and replica = null_version());
    if not found then
        return 'INVALID_BUCKET_STATE';
    end if;
    stored := find_version(p_bucket, p_key, replica);
    if stored.key is not null and p_extras ? 'lost_blob' then
        -- Another replica may have replaced the lost blob during this upload.
        return case when (p_extras ->> 'lost_blob')::uuid <> all (blobs_of(stored))
                or (replica = null_version() and stored.modified is distinct from written)
            then 'PRECONDITION_FAILED' end;
    elsif stored.key is not null and (replica <> null_version() or coalesce(stored.modified >= written, true)) then
        return 'CONFLICT';
    elsif stored.key is not null and is_held(stored, false) then
        -- Unlike a conflict, this delays no other key.
        return 'OBJECT_LOCKED';
    elsif p_extras ->> 'restores' = 'true' then
        return null;
    end if;
    perform from deleted_version d
    where d.bucket_id = p_bucket and d.version_id = replica and d.key = p_key
        and (replica <> null_version() or coalesce(d.modified >= written, true));
    return case when found then 'PRECONDITION_FAILED' end;
end $$;

-- Whether replicas can arrive in a bucket, so that it has to remember the versions that were deleted for good.
create or replace function remembers_deletions(p_bucket uuid) returns boolean language sql stable as $$
    select exists (select from replicated_bucket where bucket_id = p_bucket)
        or exists (select from bucket where bucket_id = p_bucket and replica_received > now() - interval '30 days')
$$;

-- Remembers that a client deleted a version for good, so that it does not return with a replica. The caller holds the
-- lock of the key.
create or replace function note_deleted_version(p_gone object_version) returns void
language plpgsql as $$
begin
    if remembers_deletions(p_gone.bucket_id) then
        insert into deleted_version as d (bucket_id, version_id, key, modified)
        -- With the key, because a client can choose the id of a version under another key, and delete it there.
        values (p_gone.bucket_id, p_gone.version_id, p_gone.key, p_gone.modified)
        on conflict (bucket_id, version_id, key) do update set
            modified = greatest(d.modified, excluded.modified), deleted = excluded.deleted;
    end if;
end $$;

-- Remembers that a bucket receives replicas, without waiting for other commits that do the same.
create or replace function note_replica(p_bucket uuid) returns void
language plpgsql as $$
begin
    update bucket set replica_received = now()
    where bucket_id = (
        select b.bucket_id from bucket b
        where b.bucket_id = p_bucket
            and coalesce(b.replica_received, '-infinity') not between now() - interval '1 minute' and now()
        for no key update skip locked);
end $$;

-- The ordinal of a version in a bucket with versioning. It follows from the time and the id, so stores that replicate
-- to each other agree on the order of the versions, in whatever order they receive them. It is even. That of a version
-- that had no older one when it was written is odd, which saves searches for older versions.
create or replace function ordinal_of(p_version object_version) returns bigint language sql stable as $$
    select (extract(epoch from p_version.modified) * 1000)::bigint * 1048576
        + ('x' || right(p_version.version_id::text, 5))::bit(20)::integer / 2 * 2
$$;

-- Gives a version, usually one from before versioning, the ordinal that follows from its time, and returns its ordinal.
-- It never passes another version, not even a deleted one, because their order decides what snapshots show.
create or replace function raise_ordinal(p_version object_version) returns bigint
language plpgsql as $$
declare
    lowest bigint := (p_version.ordinal | 1) + 1;
    place bigint := ordinal_of(p_version);
begin
    if p_version.key is null or place < lowest then
        return p_version.ordinal;
    elsif exists (
            select from object_version
            where bucket_id = p_version.bucket_id and key = p_version.key and latest
                and ordinal between lowest and place + 1
            union all
            select from object_version
            where bucket_id = p_version.bucket_id and key = p_version.key and not latest
                and ordinal between lowest and place + 1
            union all
            select from object_history
            where bucket_id = p_version.bucket_id and key = p_version.key and until > since_of(p_version)
                and (version).ordinal between lowest and place + 1) then
        return p_version.ordinal;
    end if;
    place := place + p_version.ordinal % 2;
    if p_version.latest then
        update object_version set ordinal = place
        where bucket_id = p_version.bucket_id and key = p_version.key and latest;
    else
        update object_version set ordinal = place
        where bucket_id = p_version.bucket_id and key = p_version.key and not latest and ordinal = p_version.ordinal;
    end if;
    return place;
end $$;

-- Returns the ordinal of a replica, and adjusts those of older versions. The caller holds the key's lock.
create or replace function place_replica(p_replica object_version, p_current object_version) returns bigint
language plpgsql as $$
declare
    place bigint := ordinal_of(p_replica);
    current_place bigint := p_current.ordinal / 2 * 2;
begin
    perform raise_ordinal(find_version(p_replica.bucket_id, p_replica.key, null_version()));
    -- The sender chooses the time and the id, so another version may have this place.
    while place = current_place or exists (
            select from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest
                and ordinal between place and place + 1) loop
        place := place - 2;
    end loop;
    if place > current_place or exists (
            select from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest and ordinal < place) then
        return place;
    end if;
    -- The replica is the oldest version now.
    update object_version set ordinal = ordinal - 1
    where bucket_id = p_replica.bucket_id and key = p_replica.key and latest and ordinal % 2 = 1;
    update object_version set ordinal = ordinal - 1
    where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest and ordinal % 2 = 1
        and ordinal = (
            select min(ordinal) from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest);
    return place + 1;
end $$;

-- What identifies the plain content of each part of a version. An object of one piece has the part 0. Gateways have
-- computed all these values from the bytes that they stored. sha256 is null if it is not known.
create or replace function digests_of(p_version object_version)
returns table (part_number integer, size bigint, etag text, sha256 bytea) language sql stable as $$
    select p.part_number, p.size, p.etag, coalesce(
        (select b.sha256 from blob b where b.blob_id = p.blob_id),
        (select decode(c ->> 'value', 'base64') from jsonb_array_elements(p.checksums) as c
        where c ->> 'algorithm' = 'SHA256'))
    from (
        select v.part_number, v.size, v.etag, v.blob_id, v.checksums from version_part v
        where v.bucket_id = p_version.bucket_id and v.commit_id = p_version.commit_id
        union all
        select 0, p_version.size, p_version.etag, p_version.blob_id, p_version.checksums
        where p_version.part_count = 0) as p
    where p.size > 0
$$;

-- Whether a bucket, or a branch that can show its objects, has a locked snapshot.
create or replace function shown_by_locked_snapshot(p_bucket uuid) returns boolean language sql stable as $$
    with recursive family (bucket_id) as (
        select p_bucket union all select b.bucket_id from family f join bucket b on b.base_id = f.bucket_id)
    select exists (select from family join snapshot using (bucket_id) where locked_until > now())
$$;

drop function if exists with_content(object_version, object_version);

-- Returns a row with the blobs of another one, which has the same content and the same data key.
create or replace function with_blobs(p_row object_version, p_content object_version) returns object_version
language plpgsql immutable as $$
begin
    -- It is still the same object for restores, merges and purges.
    p_row.origin := content_id(p_row);
    p_row.commit_id := p_content.commit_id;
    p_row.blob_id := p_content.blob_id;
    p_row.copied := p_content.copied;
    return p_row;
end $$;

-- Gives the content of a replica to the rows of the history that share the lost content of a version, because snapshots
-- show them and restores bring them back. Returns the former rows, which the caller releases.
create or replace function restore_history(p_lost object_version, p_replica object_version) returns object_version[]
language plpgsql as $$
declare
    most_parts constant integer := 100000;
    lost uuid[] := blobs_of(p_lost);
    h record;
    restored object_version;
    former object_version[] := '{}';
begin
    perform lock_history(p_lost.bucket_id);
    for h in
        select ctid as row_id, version from object_history
        where bucket_id = p_lost.bucket_id and key = p_lost.key and content_id(version) = content_id(p_lost)
            and blobs_of(version) && lost
        order by held_at desc, until desc limit most_parts / greatest(p_replica.part_count, 100)
    loop
        restored := with_blobs(h.version, clone_version(p_replica, p_lost.bucket_id));
        update object_history set version = restored where ctid = h.row_id;
        perform take_references(blobs_of(restored));
        former := former || h.version;
    end loop;
    return former;
end $$;

-- Replaces the lost blobs of a version by those of its replica, if they have the same content (docs/PROTOCOL.md, "The
-- content of a version never changes"). The caller holds the lock of the key, and commits nothing else.
create or replace function restore_content(
    p_stored object_version, p_replica object_version, p_dropped uuid[], p_reclaim_delay interval
) returns object_version
language plpgsql as $$
declare
    restored object_version := with_blobs(p_stored, p_replica);
    former object_version[] := '{}';
    same boolean;
    -- The author of an object can prepare other content with the same MD5, but not with the same SHA-256.
    proven boolean;
begin
    select bool_and(
            (s.size, s.etag) is not distinct from (r.size, r.etag)
                and (s.sha256 is null or s.sha256 is not distinct from r.sha256)),
        bool_and(s.sha256 is not null)
    into same, proven
    from digests_of(p_stored) s full join digests_of(p_replica) r using (part_number);
    if same is not true or p_stored.etag <> p_replica.etag
            or p_stored.encryption is distinct from p_replica.encryption then
        perform refuse('PRECONDITION_FAILED', 'the replica differs from the stored version');
    elsif not proven and is_held(p_stored, false) then
        perform refuse('PRECONDITION_FAILED', 'the stored version is locked, and has no SHA-256 to compare with');
    end if;
    update version_part r set checksums = s.checksums from version_part s
    where r.bucket_id = p_replica.bucket_id and r.commit_id = p_replica.commit_id
        and s.bucket_id = p_stored.bucket_id and s.commit_id = p_stored.commit_id and s.part_number = r.part_number;
    if proven or not shown_by_locked_snapshot(p_stored.bucket_id) then
        former := restore_history(p_stored, p_replica);
    else
        -- The past keeps the former blobs, whose drives may return.
        restored.since := keep_former_settings(p_stored);
    end if;
    perform change_references('{}', p_dropped, p_reclaim_delay), remember_commit(p_stored),
        release_versions(former || p_stored, p_reclaim_delay);
    if restored.latest then
        update object_version set
            commit_id = restored.commit_id, blob_id = restored.blob_id, copied = restored.copied,
            origin = restored.origin, since = restored.since
        where bucket_id = restored.bucket_id and key = restored.key and latest;
    else
        update object_version set
            commit_id = restored.commit_id, blob_id = restored.blob_id, copied = restored.copied,
            origin = restored.origin, since = restored.since
        where bucket_id = restored.bucket_id and key = restored.key and version_id = restored.version_id
            and not latest;
    end if;
    return restored;
end $$;

-- Makes p_fresh the latest version of its key, according to the bucket's versioning. The caller holds the key's lock
-- and has read the current version under it. A replica has the id and the time of its original already, and is not the
-- latest version if the current one is newer. The row of a restore or a merge has the time of that change in `since`.
create or replace function place_version(
    p_versioning smallint, p_current object_version, p_fresh object_version,
    p_taken uuid[], p_dropped uuid[], p_reclaim_delay interval
) returns object_version
language plpgsql as $$
declare
    replaced object_version;
    in_place boolean := false;
    staged boolean := p_fresh.since is not null;
    written timestamptz := coalesce(date_trunc('milliseconds', p_fresh.since), catalogue_clock());
    replica boolean := p_versioning = 1 and p_fresh.version_id is not null;
begin
    p_fresh.latest := true;
    if p_fresh.version_id is not null then
        replaced := find_version(p_fresh.bucket_id, p_fresh.key, p_fresh.version_id);
        if replaced.key is not null and not p_fresh.delete_marker
                and (p_fresh.version_id <> null_version() or replaced.modified = p_fresh.modified) then
            return restore_content(replaced, p_fresh, p_dropped, p_reclaim_delay);
        end if;
        replaced := null;
    end if;
    if replica then
        perform note_replica(p_fresh.bucket_id);
        p_fresh.modified := coalesce(p_fresh.modified, catalogue_clock());
        if p_fresh.version_id = null_version() and p_current.key is not null then
            -- The caller has checked that the present version with this id is older.
            perform delete_object(
                p_fresh.bucket_id, p_fresh.key, null_version(), null, null, null, null, p_reclaim_delay, false,
                p_event => false);
            select * into p_current from object_version
            where bucket_id = p_fresh.bucket_id and key = p_fresh.key and latest;
        end if;
    elsif p_versioning = 1 then
        -- Each version is later than the one before, so that its ordinal is higher.
        p_fresh.modified := greatest(written, p_current.modified + interval '1 millisecond');
        p_fresh.version_id := p_fresh.commit_id;
    else
        -- Replicas keep the time of their original.
        p_fresh.modified := case when p_fresh.version_id is null then greatest(written, p_current.modified)
            else coalesce(p_fresh.modified, catalogue_clock()) end;
        p_fresh.version_id := null_version();
    end if;
    if not staged then
        p_fresh.since := next_time((select cut from bucket where bucket_id = p_fresh.bucket_id), p_current.since);
    end if;
    if p_current.key is null then
        p_fresh.ordinal := case when p_versioning = 1 then ordinal_of(p_fresh) + 1 else 1 end;
    elsif replica then
        p_current.ordinal := raise_ordinal(p_current);
        p_fresh.ordinal := place_replica(p_fresh, p_current);
        p_fresh.latest := p_fresh.ordinal > p_current.ordinal;
    else
        -- An even number above the current one.
        p_fresh.ordinal := greatest(
            (p_current.ordinal | 1) + 1, case when p_versioning = 1 then ordinal_of(p_fresh) end);
    end if;
    if p_current.key is not null then
        if p_versioning <> 1 then
            if p_current.version_id = null_version() then
                replaced := p_current;
                in_place := true;
            else
                delete from object_version
                where bucket_id = p_fresh.bucket_id and key = p_fresh.key and version_id = null_version() and not latest
                returning * into replaced;
            end if;
        end if;
        if replaced.key is not null then
            -- Buckets with object lock keep every version, so this should never happen.
            if is_held(replaced, false) then
                raise exception 'a held version of % would be overwritten', p_fresh.key using errcode = 'AN001';
            end if;
            perform add_to_history(replaced, p_fresh.since);
        end if;
        if in_place then
            p_fresh.ordinal := p_current.ordinal;
            update object_version set
                commit_id = p_fresh.commit_id, blob_id = p_fresh.blob_id, written_by = p_fresh.written_by,
                size = p_fresh.size, modified = p_fresh.modified, part_count = p_fresh.part_count,
                delete_marker = p_fresh.delete_marker, copied = p_fresh.copied, legal_hold = p_fresh.legal_hold,
                retention_mode = p_fresh.retention_mode, retain_until = p_fresh.retain_until, etag = p_fresh.etag,
                checksums = p_fresh.checksums, attributes = p_fresh.attributes, tags = p_fresh.tags,
                encryption = p_fresh.encryption, tags_changed = p_fresh.tags_changed,
                retention_changed = p_fresh.retention_changed, legal_hold_changed = p_fresh.legal_hold_changed,
                since = p_fresh.since, origin = p_fresh.origin
            where bucket_id = p_fresh.bucket_id and key = p_fresh.key and latest;
        elsif p_fresh.latest then
            update object_version set latest = false
            where bucket_id = p_fresh.bucket_id and key = p_fresh.key and latest;
        end if;
    end if;
    if not in_place then
        insert into object_version values (p_fresh.*);
    end if;
    if cardinality(p_taken) > 0 or cardinality(p_dropped) > 0 then
        perform change_references(p_taken, p_dropped, p_reclaim_delay);
    end if;
    perform note_usage(
        p_fresh.bucket_id,
        case when p_fresh.latest
            then (not p_fresh.delete_marker)::integer - coalesce((not p_current.delete_marker)::integer, 0)
            else 0 end,
        (not p_fresh.delete_marker)::integer - coalesce((not replaced.delete_marker)::integer, 0),
        p_fresh.size - coalesce(replaced.size, 0),
        0,
        metadata_size(p_fresh) - metadata_size(replaced),
        p_fresh.since,
        (p_fresh.latest and is_object(p_current) and not staged)::integer);
    if p_versioning = 1 and not replica then
        perform add_unreplicated_version(p_fresh, false);
    end if;
    perform add_event(p_fresh, false);
    return p_fresh;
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
        select case when p_versioning = 1 then p_commit else null_version() end, born
        into earlier.version_id, earlier.modified from blob where blob_id = p_blob;
    end if;
    if found then
        earlier.commit_id := p_commit;
    end if;
    return earlier;
end $$;
