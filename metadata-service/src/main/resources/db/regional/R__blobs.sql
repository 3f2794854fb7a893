-- Adds live blobs with one reference each, and returns their ids. A blob is left out if it exists, because its commit
-- was sent before. Its time of birth is the answer to such a commit.
create or replace function insert_blobs(p_blobs new_blob[], p_births timestamptz[]) returns uuid[]
language plpgsql as $$
declare
    late_bound uuid := late_blob_bound(now());
    inserted uuid[];
    one new_blob;
begin
    if cardinality(p_blobs) = 1 then
        -- This statement starts faster than the one for batches.
        one := p_blobs[1];
        insert into blob (blob_id, length, data, parity, unit_bytes, placement, sha256, born, refs, state)
        values (
            one.blob_id, one.length, one.data, one.parity, one.unit_bytes, one.placement, one.sha256, p_births[1], 1,
            blob_live())
        on conflict (blob_id) do nothing;
        inserted := case when found then array[one.blob_id] else '{}' end;
    else
        with born as (
            insert into blob (blob_id, length, data, parity, unit_bytes, placement, sha256, born, refs, state)
            select blob_id, length, data, parity, unit_bytes, placement, sha256, p_births[ordinality], 1, blob_live()
            from unnest(p_blobs) with ordinality
            on conflict (blob_id) do nothing returning blob_id)
        select array(select blob_id from born) into inserted;
    end if;
    foreach one in array p_blobs loop
        continue when one.blob_id <> all (inserted);
        if one.blob_id < late_bound then
            insert into changed_blob (blob_id) values (one.blob_id);
        end if;
        if one.strays is not null then
            perform record_stray_shards(one.blob_id, one.strays);
        end if;
        if one.needs_repair then
            insert into outbox (type, subject, due)
            values (task_type('REPAIR_BLOB'), one.blob_id::text, clock_timestamp());
        end if;
    end loop;
    return inserted;
end $$;

-- Adds and removes references in one statement, so that a blob in both lists never dies in between. The caller has
-- checked under the blobs' locks that those it adds references to are live (rule DEAD). A blob without references is
-- dead, and is reclaimed unless a backup refers to it.
create or replace function change_references(p_taken uuid[], p_dropped uuid[], p_reclaim_delay interval) returns void
language plpgsql as $$
declare
    dead uuid[];
begin
    if cardinality(p_taken) = 0 and cardinality(p_dropped) = 1 then
        with dropped as (
            update blob set
                refs = refs - 1,
                state = case when refs = 1 then blob_dead() else state end,
                dead_at = case when refs = 1 then clock_timestamp() end
            where blob_id = p_dropped[1]
            returning blob_id, state
        )
        select array_agg(blob_id) into dead from dropped where state = blob_dead();
    elsif cardinality(p_taken) + cardinality(p_dropped) > 0 then
        perform from blob where blob_id = any (p_taken || p_dropped) order by blob_id for update;
        with change as (
            select id, sum(by)::integer as by
            from (select unnest(p_taken) as id, 1 as by union all select unnest(p_dropped), -1) as single
            group by id
            having sum(by) <> 0
        ), shifted as (
            update blob set
                refs = refs + change.by,
                state = case when refs + change.by = 0 then blob_dead() else state end,
                dead_at = case when refs + change.by = 0 then clock_timestamp() end
            from change
            where blob_id = change.id
            returning blob_id, state
        )
        select array_agg(blob_id) into dead from shifted where state = blob_dead();
    end if;
    if dead is not null then
        perform reclaim_or_keep(dead, p_reclaim_delay);
    end if;
end $$;

-- Records shards whose ids are not derived from the blob's id, 32 bytes each: drive, shard.
create or replace function record_stray_shards(p_blob uuid, p_strays bytea) returns void
language plpgsql as $$
begin
    if length(p_strays) > 0 then
        insert into stray_shard (shard_id, drive_id, blob_id)
        select shard_id, drive_id, p_blob from slots_of(p_blob, p_strays)
        on conflict do nothing;
    end if;
end $$;

-- Clears the slots of deleted shards of dead blobs, and forgets a blob with its last shard. p_owners[i] is the blob of
-- p_shards[i]. Returns those of p_blobs that are forgotten. Shards that were replaced while such a blob was live are
-- reclaimed next, so that deleted content does not stay on the drives from which it was moved.
create or replace function forget_shards(p_blobs uuid[], p_owners uuid[], p_shards uuid[]) returns setof uuid
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    nothing bytea := decode(repeat('00', 32), 'hex');
    retired uuid[] := array(select blob_id from blob where retired_from = any (p_blobs));
    lost uuid[] := (select lost_drives from census where only_row);
begin
    -- In the order of their ids, so that two workers with the same blobs do not deadlock.
    perform from blob where blob_id = any (p_blobs || retired) order by blob_id for update;
    with released as (
        update blob r set dead_at = (select dead_at from blob where blob_id = r.retired_from), retired_from = null
        where r.blob_id = any (retired) and is_dead(r.state)
            and (select state from blob where blob_id = r.retired_from) = blob_dead()
        returning r.blob_id
    ), no_longer_kept as (
        delete from kept_blob where blob_id = any (array(select blob_id from released))
    )
    insert into outbox (type, subject, due)
    select task_type('RECLAIM_BLOB'), blob_id::text, clock_timestamp() from released;
    -- Shards on lost drives were not really deleted. If such a drive returns, its sweep must expect them.
    insert into abandoned_shards as a
    select drive_id, count(*) from blob d, slots_of(d.blob_id, d.placement)
    where lost <> '{}' and d.blob_id = any (p_blobs) and is_dead(d.state) and drive_id = any (lost)
        and shard_id = any (p_shards)
    group by drive_id order by drive_id
    on conflict (drive_id) do update set shards = a.shards + excluded.shards;
    delete from stray_shard s
    where s.shard_id = any (p_shards)
        and exists (select from blob b where b.blob_id = s.blob_id and b.blob_id = any (p_blobs)
            and is_dead(b.state));
    update blob b set
        placement = case when remaining.none then '' else remaining.placement end,
        state = case when remaining.none then blob_forgotten() else blob_dead() end
    from (
        select blob_id, bool_and(slot = nothing) as none, string_agg(slot, '' order by at) as placement
        from (
            select d.blob_id, s.slot as at,
                case when (d.blob_id, s.shard_id) in (select * from unnest(p_owners, p_shards))
                    then nothing else s.packed end as slot
            from blob d, slots_of(d.blob_id, d.placement) s
            where d.blob_id = any (p_blobs) and is_dead(d.state)
        ) as slots
        group by blob_id
    ) as remaining
    where b.blob_id = remaining.blob_id;
    return query
    select id from unnest(p_blobs) as wanted (id)
    where not exists (select from blob b where b.blob_id = wanted.id and b.state <> blob_forgotten());
end $$;

-- Puts new shards into slots of a live blob, if its placement did not change since the caller read it and rule C allows
-- them. A slot of zeros in p_new keeps its shard; with another scheme or unit size every slot must be given. The
-- replaced shards become the dead blob p_retired, which is kept for backups unless their drives need the space. Those
-- in the slots p_lost are left to the sweep instead, because their drives may never confirm a deletion.
create or replace function replace_shards(
    p_new new_blob, p_placement_version integer, p_lost integer[], p_retired uuid, p_needs_space boolean,
    p_commit_age interval, p_reclaim_delay interval
) returns text
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    nothing bytea := decode(repeat('00', 32), 'hex');
    known blob;
    same_coding boolean;
    merged bytea;
    is_valid boolean;
    lost_slot integer;
    lost bytea;
    refusal text;
begin
    select * into known from blob where blob_id = p_new.blob_id for update;
    if not found or known.state <> blob_live() then
        return 'LOST';
    end if;
    known.placement := full_placement(known.blob_id, known.placement);
    same_coding := (known.data, known.parity, known.unit_bytes) = (p_new.data, p_new.parity, p_new.unit_bytes);
    select string_agg(slot, '' order by at),
        (same_coding or bool_and(slot <> nothing))
            and count(*) filter (where slot <> nothing)
                = count(distinct substr(slot, 1, 16)) filter (where slot <> nothing)
    into merged, is_valid
    from (
        select s.slot as at, case when same_coding and s.packed = nothing
            then substr(known.placement, s.slot * 32 + 1, 32) else s.packed end as slot
        from slots_of(p_new.blob_id, p_new.placement) s
    ) as slots;
    if same_coding and merged = known.placement then
        return 'OK';
    elsif known.placement_version <> p_placement_version then
        return 'LOST';
    elsif not is_valid then
        return 'INVALID_ARGUMENT';
    end if;
    refusal := check_id_ages(p_new.oldest, p_new.newest, p_commit_age);
    if refusal is not null then
        return refusal;
    end if;
    update blob set
        data = p_new.data, parity = p_new.parity, unit_bytes = p_new.unit_bytes, placement = merged,
        placement_version = placement_version + 1,
        repair_noted = null
    where blob_id = p_new.blob_id;
    perform record_stray_shards(p_new.blob_id, p_new.strays);
    foreach lost_slot in array p_lost loop
        lost := substr(known.placement, lost_slot * 32 + 1, 32);
        continue when lost = nothing or position(lost in merged) > 0;
        delete from stray_shard
        where shard_id = encode(substr(lost, 17, 16), 'hex')::uuid
            and drive_id = encode(substr(lost, 1, 16), 'hex')::uuid;
        perform note_repaired_shard(p_new.blob_id, lost);
        known.placement := overlay(known.placement placing nothing from lost_slot * 32 + 1);
    end loop;
    if btrim(known.placement, nothing) <> '' then
        perform retire_shards(known, merged, p_retired, p_needs_space, p_reclaim_delay);
    end if;
    return 'OK';
end $$;

-- Makes the dead blob p_retired of the shards that a blob had before it got p_placement, which has the full form.
create or replace function retire_shards(
    p_former blob, p_placement bytea, p_retired uuid, p_needs_space boolean, p_reclaim_delay interval
) returns void language plpgsql as $$
declare
    nothing bytea := decode(repeat('00', 32), 'hex');
    delay interval := greatest(p_reclaim_delay, case when not p_needs_space then age_of_unknown_backups() end);
    retired bytea;
begin
    -- A shard that is anywhere in the new placement is never retired.
    select string_agg(case when position(packed in p_placement) > 0 then nothing else packed end, '' order by slot)
    into retired from slots_of(p_former.blob_id, p_former.placement);
    if btrim(retired, nothing) = '' then
        return;
    end if;
    insert into blob (blob_id, length, born, dead_at, refs, unit_bytes, data, parity, state, placement, retired_from)
    values (p_retired, p_former.length, clock_timestamp(), clock_timestamp() + delay - p_reclaim_delay, 0,
        p_former.unit_bytes, p_former.data, p_former.parity, blob_dead(), retired, p_former.blob_id);
    -- The ids of these shards are not derived from p_retired. Without these rows, the sweep would delete them early,
    -- and count them as signs of a catalogue that lost rows.
    insert into stray_shard (shard_id, drive_id, blob_id)
    select shard_id, drive_id, p_retired from slots_of(p_retired, retired) where packed <> nothing
    on conflict (shard_id, drive_id) do update set blob_id = excluded.blob_id;
    perform reclaim_or_keep(array[p_retired], delay, p_former.blob_id);
    if p_needs_space then
        perform give_up_blobs(array[p_retired], 'SPACE');
    elsif cardinality(drives_in(retired)) = 1 then
        update kept_blob set drive_id = (drives_in(retired))[1] where blob_id = p_retired;
    end if;
end $$;

-- Puts a repair task into the outbox, at most one per blob within p_quiet. A successful replace_shards allows the next
-- one at once.
create or replace function note_damage(p_blob uuid, p_quiet interval) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    update blob set repair_noted = clock_timestamp()
    where blob_id = p_blob and state = blob_live()
        and (repair_noted is null or repair_noted < clock_timestamp() - p_quiet);
    if found then
        insert into outbox (type, subject, due) values (task_type('REPAIR_BLOB'), p_blob::text, clock_timestamp());
    end if;
end $$;

-- Notes damage for every live blob that has one of these shards on the drive, and returns the number of shards whose
-- damage is new. The census does not count such a shard until it is replaced, or a repair has found it intact.
create or replace function note_broken_shards(p_drive uuid, p_shards uuid[], p_quiet interval) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off
set enable_hashjoin = off set enable_mergejoin = off set jit = off as $$
declare
    broken uuid;
    shard uuid;
    noted uuid[] := '{}';
    newly_damaged integer := 0;
begin
    for broken, shard in
        select y.blob_id, s.id
        from unnest(p_shards) as s (id)
        join stray_shard y on y.shard_id = s.id and y.drive_id = p_drive
        union
        select b.blob_id, s.id
        from unnest(p_shards) as s (id)
        join blob b on has_derived_shard(b.blob_id, b.placement, p_drive, s.id)
        -- Blobs are locked by id.
        order by 1
    loop
        update blob set damaged_shards = damaged_shards || shard, repair_noted = null
        where blob_id = broken and state = blob_live() and array_position(damaged_shards, shard) is null;
        newly_damaged := newly_damaged + found::integer;
        perform note_damage(broken, p_quiet);
        noted := noted || broken;
    end loop;
    perform note_damage_in_backups(p_drive, noted);
    return newly_damaged;
end $$;

-- The garbage among these shards of a drive (rule S): shards that are older than p_sweep_age by the catalogue's clock
-- and in no placement.
create or replace function garbage_shards(p_drive uuid, p_shards uuid[], p_births timestamptz[], p_sweep_age interval)
returns setof uuid language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off
set enable_hashjoin = off set enable_mergejoin = off set jit = off as $$
begin
    return query
    select s.id
    from unnest(p_shards, p_births) as s (id, birth)
    where s.birth < clock_timestamp() - p_sweep_age
        and not exists (
            select from stray_shard y where y.shard_id = s.id and y.drive_id = p_drive)
        and not exists (select from blob b where has_derived_shard(b.blob_id, b.placement, p_drive, s.id));
end $$;
