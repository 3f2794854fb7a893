-- The census counts blobs by ranges of ids, which begin with the time at which the upload began. A transaction that
-- started at p_start and commits a blob with a lower id than this must add it to changed_blob, because its range may be
-- settled. Most commits are faster, and write nothing for the census.
create or replace function late_blob_bound(p_start timestamptz) returns uuid language sql stable parallel safe
as $$ select rpad(lpad(to_hex((date_part('epoch', p_start) * 1000)::bigint - 5000), 12, '0'), 32, '0')::uuid $$;

-- No blob with a lower id can appear from now on without a row in changed_blob. A commit that waits for its first lock
-- has no transaction id yet. Long readers, such as backups, do not hold the bound back.
create or replace function settled_blob_bound() returns uuid language sql as $$
    select late_blob_bound(least(now() - interval '1 second', min(xact_start)))
    from pg_stat_activity
    where datname = current_database() and backend_type = 'client backend'
        and (backend_xid is not null or query ~ 'commit_(objects|part)')
$$;

create or replace function note_changed_blob() returns trigger language plpgsql as $$
begin
    insert into changed_blob (blob_id, abandoned_on)
    select new.blob_id, array_agg(drive_id)
    from census, slots_of(old.blob_id, old.placement) as former
    where only_row and (drive_id = any (lost_drives) or shard_id = any (old.damaged_shards))
        and (former.slot, former.packed) not in (select slot, packed from slots_of(new.blob_id, new.placement));
    return null;
end $$;

create or replace trigger note_changed_blob after update of placement, damaged_shards on blob
for each row when (new.state = blob_live()) execute function note_changed_blob();

-- Cuts up to 64 ranges of p_rows rows off each range that has grown, and returns their number.
create or replace function split_census_ranges(p_rows integer) returns integer language plpgsql as $$
declare
    grown census_range;
    bound uuid;
    splits integer := 0;
begin
    -- After the clock was set back, new blobs arrive in ranges that were settled.
    update census_range set settled = false
    where after_id = any (array(
        select after_id from census_range
        where settled and last_id >= (select late_blob_bound(now())) for update skip locked));
    for grown in select * from census_range where row_count is null or row_count > p_rows * 5 / 4 loop
        for attempt in 1..64 loop
            perform from blob where blob_id > grown.after_id and blob_id <= grown.last_id
            order by blob_id offset p_rows * 5 / 4 limit 1;
            exit when not found;
            perform from census_range where after_id = grown.after_id and last_id = grown.last_id
            for update skip locked;
            exit when not found;
            select blob_id into bound from blob where blob_id > grown.after_id and blob_id < grown.last_id
            order by blob_id offset p_rows - 1 limit 1;
            exit when not found;
            delete from census_range where after_id = grown.after_id;
            insert into census_range (after_id, last_id, row_count, audited, verified_round)
            values (grown.after_id, bound, p_rows, grown.audited, grown.verified_round),
                (bound, grown.last_id, null, grown.audited, grown.verified_round);
            grown.after_id := bound;
            splits := splits + 1;
        end loop;
    end loop;
    return splits;
end $$;

-- Whether the count of a range holds for the drives p_topology. Complete blobs have the same count with the topologies
-- p_equivalent, so a drive that is added or becomes full does not cause a new count.
create or replace function is_current(r census_range, p_topology uuid, p_equivalent uuid[]) returns boolean
language sql immutable parallel safe
as $$ select coalesce(r.topology = p_topology or not r.degraded and r.topology = any (p_equivalent), false) $$;

-- The ranges to count next. The reasons take turns, so that none of them starves the others. Ids break ties, so that
-- the order does not depend on where PostgreSQL has put the rows.
create or replace function due_census_ranges(p_topology uuid, p_equivalent uuid[], p_settled uuid, p_refill boolean)
returns table (after_id uuid, counted timestamptz) language sql stable as $$
    select r.after_id, r.counted
    from (
        (select after_id, row_number() over (order by counted, after_id) as turn from census_range
        where after_id = any (array(
            select distinct (
                select after_id from census_range where after_id < blob_id order by after_id desc limit 1)
            from (select blob_id from changed_blob limit 20000) as changed)))
        union all
        (select after_id, row_number() over (order by after_id)
        from (select after_id from census_range r
            where not is_current(r, p_topology, p_equivalent) limit 256) as outdated)
        union all
        (select after_id, row_number() over (order by after_id)
        from (select after_id from census_range where not settled and last_id < p_settled limit 256) as unsettled)
        union all
        (select after_id, row_number() over (order by weakest_waiting, after_id) from census_range
        where p_refill and weakest_waiting is not null order by weakest_waiting, after_id limit 16)
        union all
        -- Tasks can be cancelled or lost.
        (select after_id, 1 from census_range
        where window_places > 0 and counted not between now() - interval '10 seconds' and clock_timestamp()
        order by counted limit 2)
        union all
        -- Deletions are not noted, because they make no blob weaker. A large store looks for them in one range per
        -- minute on average. In an idle store they wait for the next audit.
        (select after_id, 1
        from census_range, lateral (select counted + case
            when degraded then interval '10 seconds' when not settled then '1 minute'
            else (select greatest(60, count(*)) * interval '1 minute' from census_range) end) as next (due)
        where counted > clock_timestamp() or due < now() and (degraded or (select last_change_of_objects())
            > greatest(counted, case when counted >= audited then now() - interval '5 minutes' end))
        order by due, after_id limit 1)
    ) as due
    join census_range r using (after_id)
    group by r.after_id
    order by min(turn), r.after_id
$$;

-- Locks a range for a count, unless another transaction counts it or has done so since p_counted. The range absorbs the
-- next one if deletions have made both small. The caller must read the blobs after this call, so that it sees every
-- change that is removed from changed_blob here.
create or replace function begin_count(p_after uuid, p_counted timestamptz, p_rows integer)
returns setof census_range language plpgsql as $$
declare
    taken census_range;
    absorbed census_range;
begin
    select * into taken from census_range where after_id = p_after and counted = p_counted for update skip locked;
    if not found then
        return;
    end if;
    select * into absorbed from census_range
    where after_id = taken.last_id and settled and row_count + taken.row_count <= p_rows for update skip locked;
    if found then
        delete from census_range where after_id = absorbed.after_id;
        update census_range set last_id = absorbed.last_id, audited = least(audited, absorbed.audited), topology = null,
            verified_round = least(verified_round, absorbed.verified_round), taken_round = 0
        where after_id = p_after returning * into taken;
    end if;
    with changes as (
        delete from changed_blob where blob_id > taken.after_id and blob_id <= taken.last_id returning abandoned_on)
    insert into abandoned_shards as a
    select drive, count(*) from changes, unnest(abandoned_on) as drive group by drive order by drive
    on conflict (drive_id) do update set shards = a.shards + excluded.shards;
    return next taken;
end $$;

-- Requests repairs of those blobs whose placement has not changed since it was counted. Workers lease the tasks in the
-- order in which they became due, so a blob with fewer spare shards gets an earlier time, whenever it is found.
create or replace function request_repairs(p_blobs uuid[], p_versions integer[], p_spare_shards integer[]) returns void
language plpgsql as $$
begin
    update census set repair_started = now() where repair_started is null or repair_started > clock_timestamp();
    with unchanged as (
        select wanted.id, wanted.spare
        from unnest(p_blobs, p_versions, p_spare_shards) as wanted (id, version, spare),
            lateral (
                select from blob where blob_id = wanted.id and state = blob_live()
                    and placement_version = wanted.version
                for no key update skip locked) as locked
    ), noted as (
        update blob set repair_noted = now()
        where blob_id = any (array(select id from unchanged)) and repair_noted is null
    )
    insert into outbox (type, subject, due)
    select task_type('REPAIR_BLOB'), id::text, coalesce(repair_started, now()) + spare * interval '1 microsecond'
    from unchanged, census
    order by spare, id;
end $$;
