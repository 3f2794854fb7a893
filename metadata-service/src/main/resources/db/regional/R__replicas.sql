-- Versions that arrive from another store: whether they are accepted, where they belong, and how they replace lost
-- content. R__replication.sql has the sending side.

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
    where bucket_id = p_bucket
        and (versioning = versioning_enabled() or versioning = versioning_off() and replica = null_version());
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

-- Gives a version, usually one from before versioning, the ordinal that follows from its time, and returns its ordinal.
-- It never passes another version, not even a deleted one, because their order decides what snapshots show.
create or replace function raise_ordinal(p_version object_version) returns bigint
language plpgsql as $$
declare
    lowest bigint := (p_version.ordinal | 1) + 1;
    new_ordinal bigint := ordinal_of(p_version);
begin
    if p_version.key is null or new_ordinal < lowest then
        return p_version.ordinal;
    elsif exists (
            select from object_version
            where bucket_id = p_version.bucket_id and key = p_version.key and latest
                and ordinal between lowest and new_ordinal + 1
            union all
            select from object_version
            where bucket_id = p_version.bucket_id and key = p_version.key and not latest
                and ordinal between lowest and new_ordinal + 1
            union all
            select from object_history
            where bucket_id = p_version.bucket_id and key = p_version.key and until > p_version.since
                and (version).ordinal between lowest and new_ordinal + 1) then
        return p_version.ordinal;
    end if;
    new_ordinal := new_ordinal + p_version.ordinal % 2;
    if p_version.latest then
        update object_version set ordinal = new_ordinal
        where bucket_id = p_version.bucket_id and key = p_version.key and latest;
    else
        update object_version set ordinal = new_ordinal
        where bucket_id = p_version.bucket_id and key = p_version.key and not latest and ordinal = p_version.ordinal;
    end if;
    return new_ordinal;
end $$;

-- Returns the ordinal of a replica, and adjusts those of older versions. The caller holds the key's lock.
create or replace function place_replica(p_replica object_version, p_current object_version) returns bigint
language plpgsql as $$
declare
    new_ordinal bigint := ordinal_of(p_replica);
    current_ordinal bigint := p_current.ordinal / 2 * 2;
begin
    perform raise_ordinal(find_version(p_replica.bucket_id, p_replica.key, null_version()));
    -- The sender chooses the time and the id, so another version may have this ordinal.
    while new_ordinal = current_ordinal or exists (
            select from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest
                and ordinal between new_ordinal and new_ordinal + 1) loop
        new_ordinal := new_ordinal - 2;
    end loop;
    if new_ordinal > current_ordinal or exists (
            select from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest and ordinal < new_ordinal) then
        return new_ordinal;
    end if;
    -- The replica is the oldest version now.
    update object_version set ordinal = ordinal - 1
    where bucket_id = p_replica.bucket_id and key = p_replica.key and latest and not may_have_older(ordinal);
    update object_version set ordinal = ordinal - 1
    where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest and not may_have_older(ordinal)
        and ordinal = (
            select min(ordinal) from object_version
            where bucket_id = p_replica.bucket_id and key = p_replica.key and not latest);
    return new_ordinal + 1;
end $$;

-- Gives a replica in a bucket with versioning its ordinal, and stores it. It has the id and the time of its original,
-- and is not the latest version if the current one is newer. p_current changes if the replica replaces that version.
create or replace function insert_replica(inout p_current object_version, inout p_replica object_version)
language plpgsql as $$
declare
    last_cut timestamptz := (select cut from bucket where bucket_id = p_replica.bucket_id);
    older object_version;
begin
    perform note_replica(p_replica.bucket_id);
    p_replica.modified := coalesce(p_replica.modified, catalogue_clock());
    if p_replica.version_id = null_version() then
        -- check_replica has found that the present version with this id is older.
        older := find_version(p_replica.bucket_id, p_replica.key, null_version());
        if older.key is not null and not is_held(older, false) then
            older.removed_by := p_replica.author;
            perform remove_version(older, last_cut, p_by_client => false);
            p_current := find_version(p_replica.bucket_id, p_replica.key, null);
        end if;
    end if;
    p_replica.since := coalesce(p_replica.since, next_time(last_cut, p_current.since));
    if p_current.key is null then
        p_replica.ordinal := ordinal_of(p_replica) + 1;
    else
        p_current.ordinal := raise_ordinal(p_current);
        p_replica.ordinal := place_replica(p_replica, p_current);
    end if;
    p_replica.latest := p_current.key is null or p_replica.ordinal > p_current.ordinal;
    perform insert_version(p_current, p_replica);
end $$;

-- What identifies the plain content of each part of a version. An object of one piece has the part 0. Gateways have
-- computed all these values from the bytes that they stored. sha256 is null if it is not known.
create or replace function digests_of(p_version object_version)
returns table (part_number integer, size bigint, etag text, sha256 bytea) language sql stable as $$
    select p.part_number, p.size, p.etag, coalesce(
        (select b.sha256 from blob b where b.blob_id = p.blob_id),
        decode(substring(p.checksums from '(?:^|,)SHA256:([^,-]*)'), 'base64'))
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
        restored.since := keep_former_settings(p_stored, p_replica.author);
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
