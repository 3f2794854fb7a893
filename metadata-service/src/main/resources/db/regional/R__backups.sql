-- Rule KEPT: a dead blob that a backup refers to waits in kept_blob, and has no reclaim task. Whatever deletes its
-- shards earlier says so in the row of the backup. The order of ids and numbers decides, and never a clock.

-- The newest backup up to p_last that may refer to a blob which was live when p_last began; null if there is none.
create or replace function newest_backup_with(p_blob uuid, p_last bigint default 9223372036854775807) returns bigint
language plpgsql stable as $$
begin
    return (select number from backup where number <= p_last and p_blob <= newest_blob order by number desc limit 1);
end $$;

-- Other tools back up an external server, or one that archives its log. Moved shards stay this long for their backups,
-- because a restore would otherwise lose old objects that no client has touched.
create or replace function age_of_unknown_backups() returns interval language sql stable
as $$
    select case when coalesce(current_setting('anvil.location', true), '') = ''
        or current_setting('archive_mode') <> 'off'
        then interval '48 hours' else interval '0' end
$$;

-- Creates reclaim tasks for blobs that the caller has just made dead, or keeps them. A backup that this function does
-- not see yet waits for the caller's lock on the table blob, and therefore finds these blobs dead.
create or replace function reclaim_or_keep(p_blobs uuid[], p_reclaim_delay interval, p_known_as uuid default null)
returns void language plpgsql as $$
declare
    has_backups boolean := (select max(number) from backup) is not null;
begin
    with dead as (
        select id, case when has_backups then newest_backup_with(coalesce(p_known_as, id)) end as backup
        from unnest(p_blobs) as id
    ), kept as (
        insert into kept_blob (blob_id, known_as, backup)
        select id, coalesce(p_known_as, id), backup from dead where backup is not null
    )
    insert into outbox (type, subject, due)
    select task_type('RECLAIM_BLOB'), id::text, clock_timestamp() + p_reclaim_delay from dead where backup is null;
end $$;

create or replace function object_hash(p_bucket uuid, p_key text) returns uuid language sql stable
as $$ select encode(substr(sha256(uuid_send(p_bucket) || convert_to(p_key, 'UTF8')), 1, 16), 'hex')::uuid $$;

-- Reclaims kept blobs although backups refer to them, and marks these backups as incomplete.
create or replace function give_up_blobs(p_blobs uuid[], p_loss text) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
begin
    -- Moved shards may also be waiting for unknown backups.
    update blob set dead_at = clock_timestamp() where blob_id = any (p_blobs) and dead_at > clock_timestamp();
    with gone as (
        delete from kept_blob where blob_id = any (p_blobs) returning *
    ), marked as (
        update backup b set losses = losses || p_loss
        where p_loss <> all (losses)
            and exists (select from gone where b.number <= gone.backup and gone.known_as <= b.newest_blob)
    )
    insert into outbox (type, subject, due)
    select task_type('RECLAIM_BLOB'), blob_id::text, clock_timestamp() from gone;
end $$;

-- Gives up at most p_limit blobs of a purged key, and returns whether more may remain.
create or replace function give_up_object(p_buckets uuid[], p_key text, p_limit integer) returns boolean
language plpgsql as $$
declare
    hashes uuid[] := array(select object_hash(id, p_key) from unnest(p_buckets) as id);
    blobs uuid[] := array(select blob_id from kept_blob where object_hash = any (hashes) limit p_limit);
begin
    update packed_object set purged = true where object_hash = any (hashes) and not purged;
    if blobs = '{}' then
        return false;
    end if;
    -- Kept blobs are locked before backups, and both in their order, so that concurrent purges do not deadlock.
    perform from kept_blob where blob_id = any (blobs) order by blob_id for update;
    perform from backup where number > 0 order by number for no key update;
    update backup b set (purged_blobs, purged_bytes) = (
        select b.purged_blobs + count(*), b.purged_bytes + coalesce(sum(length), 0)
        from kept_blob k join blob using (blob_id)
        where blob_id = any (blobs) and b.number <= k.backup and k.known_as <= b.newest_blob)
    where number > 0;
    perform give_up_blobs(blobs, 'PURGE');
    return cardinality(blobs) = p_limit;
end $$;

-- Gives up at most p_limit blobs to free p_bytes, first those that only old backups refer to. Returns their size, of
-- which moved shards count with their share; zero means that no blob is kept.
create or replace function give_up_space(p_bytes bigint, p_limit integer) returns bigint
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
    blobs uuid[];
    freed bigint;
begin
    select array_agg(blob_id), coalesce(sum(bytes), 0) into blobs, freed
    from (
        select blob_id, bytes, sum(bytes) over (order by backup, blob_id) - bytes as before
        from (select blob_id, backup from kept_blob order by backup limit p_limit) as oldest,
            greatest(1, (
                select b.length * cardinality(drives_in(b.placement)) / (b.data + b.parity)
                from blob b where b.blob_id = oldest.blob_id)) as bytes
    ) as sized
    where before < p_bytes;
    perform give_up_blobs(blobs, 'SPACE');
    return freed;
end $$;

-- Passes up to p_limit blobs on to an older backup, or reclaims them, if their backup was deleted or has copied them.
-- Returns their number.
create or replace function release_kept_blobs(p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
declare
    deleted bigint := 0;
    released integer;
begin
    loop
        deleted := (select min(backup) from kept_blob where backup > deleted);
        exit when not exists (select from backup where number = deleted and (generation is null or finished is null));
    end loop;
    with page as (
        select blob_id, newest_backup_with(known_as, deleted) as older
        from kept_blob where backup = deleted limit p_limit for update skip locked
    ), passed_on as (
        update kept_blob k set backup = older from page where k.blob_id = page.blob_id and older is not null
    ), gone as (
        delete from kept_blob where blob_id = any (array(select blob_id from page where older is null))
        returning blob_id
    ), tasks as (
        insert into outbox (type, subject, due)
        select task_type('RECLAIM_BLOB'), blob_id::text, clock_timestamp() from gone
    )
    select count(*) into released from page;
    return released;
end $$;

-- Reclaims up to p_limit shards that were moved off drives which an operator has since removed, and returns their
-- number. They use no space, so give_up_space must not count on them. The backups lose these drives for good.
create or replace function release_removed_shards(p_removed uuid[], p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off
set jit = off as $$
declare
    blobs uuid[] := array(
        select blob_id from kept_blob where drive_id = any (p_removed) limit p_limit for update skip locked);
    lost uuid[] := array(select distinct drive_id from kept_blob where blob_id = any (blobs));
begin
    update backup set repaired_drives = array(select distinct unnest(repaired_drives || lost))
    where number > 0 and not repaired_drives @> lost;
    delete from kept_blob where blob_id = any (blobs);
    insert into outbox (type, subject, due)
    select task_type('RECLAIM_BLOB'), id::text, clock_timestamp() from unnest(blobs) as id;
    return cardinality(blobs);
end $$;

-- A repair has replaced the shard in this slot, so it is lost, or the sweep will delete it. The backups do not know the
-- new one. Only the first repair for a drive writes a row.
create or replace function note_repaired_shard(p_blob uuid, p_slot bytea) returns void
language plpgsql as $$
declare
    drive uuid := encode(substr(p_slot, 1, 16), 'hex')::uuid;
begin
    if drive <> '00000000-0000-0000-0000-000000000000' then
        -- The condition on the number lets callers that forbid sequential scans use the index.
        update backup set repaired_drives = repaired_drives || drive
        where number > 0 and p_blob <= newest_blob and drive <> all (repaired_drives);
    end if;
end $$;

-- These blobs have a damaged shard on the drive. It counts like a repaired one, because no repair may follow: the blob
-- may be dead, or have too few shards left.
create or replace function note_damage_in_backups(p_drive uuid, p_blobs uuid[]) returns void
language plpgsql set jit = off as $$
begin
    update backup b set repaired_drives = repaired_drives || p_drive
    where number > 0 and p_drive <> all (repaired_drives) and exists (
        select from blob where blob_id = any (p_blobs) and state = blob_live() and blob_id <= b.newest_blob
        union all
        select from kept_blob k where blob_id = any (p_blobs) and b.number <= k.backup and known_as <= b.newest_blob);
end $$;

-- Records which drives of each backup are not among those that the cluster has now.
create or replace function note_drives_of_backups(p_present uuid[]) returns void
language plpgsql as $$
begin
    update backup b set missing_drives = counted.missing
    from (
        select number, array(select unnest(drives) except select unnest(p_present) order by 1) as missing from backup
    ) as counted
    where b.number = counted.number and b.missing_drives <> counted.missing;
end $$;

-- Whether all objects of a backup have their content: in its place, or else on the drives.
create or replace function is_complete(b backup) returns boolean language sql stable as $$
    select b.finished is not null and b.losses = '{}' and b.uncopied_blobs + b.damaged_blobs = 0 and b.spare_shards >= (
        select count(*) from unnest(b.drives) as id where id = any (b.missing_drives || b.repaired_drives))
$$;

-- False if there is no backup at all.
create or replace function are_all_backups_incomplete() returns boolean language sql stable as $$
    select coalesce(not bool_or(is_complete(backup)), false) from backup where finished is not null
$$;

-- Pack.EXTENT_BYTES
create or replace function extent_bytes() returns integer immutable parallel safe return 4194304;

create or replace function extents_in(p_length bigint) returns integer immutable parallel safe
return (p_length + extent_bytes() - 1) / extent_bytes();

-- Those of the blobs of which places have everything, so that they can be read and repaired without their shards.
create or replace function blobs_in_backup(p_blobs uuid[], p_lengths bigint[]) returns setof uuid
language sql stable set jit = off as $$
    select id from unnest(p_blobs, p_lengths) as lost (id, bytes)
    where (select min(place_id) from backup_place) is not null
        and extents_in(bytes) = (select count(distinct number) from packed_extent where blob_id = id and not damaged)
$$;

create or replace function is_needed_by(e packed_extent, p_generation bigint) returns boolean immutable parallel safe
return e.since <= p_generation and (e.until is null or p_generation < e.until);

-- Remembers the objects of dead blobs that a place has, or may be receiving. p_hashes[i] belongs to p_blobs[i].
create or replace function note_packed_objects(p_blobs uuid[], p_hashes uuid[]) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set jit = off as $$
begin
    insert into packed_object (blob_id, object_hash)
    select id, hash from unnest(p_blobs, p_hashes) as released (id, hash)
    where is_dead((select state from blob where blob_id = id))
        and ((select true from packed_extent where blob_id = id limit 1) or exists (select from pack where bytes = 0))
    on conflict do nothing;
end $$;

-- The backups that contain purged content of a key. `runs` is the number of further backups after which it has left the
-- place, or null if old backups are not deleted there. Object lock can keep it for longer.
create or replace function backups_with_purged(p_bucket uuid, p_key text)
returns table (name text, runs bigint, locked_until timestamptz) language sql stable as $$
    with recursive family (id) as (
        select p_bucket union all select branch.bucket_id from family join bucket branch on base_id = id
    ), extents as (
        select e from packed_extent e where blob_id = any (array(
            select blob_id from packed_object
            where purged and object_hash = any (array(select object_hash(id, p_key) from family))))
    )
    select b.name,
        case when p.keep is not null then greatest(1, p.keep - (
            select count(*) from backup newer where newer.place = b.place and newer.generation > b.generation)) end,
        (select max(k.locked_until) from extents join pack k on (k.place_id, k.pack_id) = (p.place_id, (e).pack_id))
    from backup b join backup_place p on p.address = b.place
    where exists (select from extents where (e).place_id = p.place_id and is_needed_by(e, b.generation))
    order by b.number
$$;

-- Prepares a restored catalogue for a store with new drives. No blob has shards, so reads and repairs use the backup.
create or replace function forget_drives() returns void language plpgsql as $$
begin
    delete from blob where state <> blob_live();
    -- The census starts anew, and needs no row for each blob.
    alter table blob disable trigger note_changed_blob;
    update blob set placement = decode(repeat('00', 32 * (data + parity)), 'hex'), damaged_shards = null,
        repair_noted = null;
    alter table blob enable trigger note_changed_blob;
    delete from outbox where type in (task_type('RECLAIM_BLOB'), task_type('REPAIR_BLOB'));
    truncate stray_shard, kept_blob, census, census_topology, census_range, changed_blob, abandoned_shards, drive_sweep,
        shard_summary, unverified_drive, rebalancing, rebalance_range, eviction, alert_lease, shared_findings;
    insert into census default values;
    insert into rebalancing default values;
    insert into census_range (after_id, last_id)
    values ('00000000-0000-7000-8000-000000000000', 'ffffffff-ffff-7fff-bfff-ffffffffffff');
    update backup set newest_blob = '00000000-0000-0000-0000-000000000000';
    update backup_status set every = null, scheduled = null;
    -- New drives have no shards that the catalogue could mistake for garbage.
    update catalogue set drill = true, halted_at = null, seen_epoch = null;
end $$;
