create or replace function has_open_ranges() returns boolean language sql stable
as $$ select exists (select from rebalance_range where not finished or scan_after is not null) $$;

-- Starts a pass if the last one is finished, and it was for other drives or started more than p_repeat ago. The blobs
-- are divided into at most 256 ranges with about the same number of blobs, at least p_range_blobs. The bounds come from
-- a sample of about 2,000 pages, so the cost does not depend on the size of the table.
--
-- After a successful pass with the same drives, the ranges that were a week old at its start take turns: only one in
-- thirty is read.
create or replace function start_rebalancing(p_drives_hash bigint, p_repeat interval, p_range_blobs bigint) returns void
language plpgsql as $$
declare
    ranges integer;
    percent real;
    newest uuid;
    balanced_below uuid;
begin
    perform from rebalancing
    where not paused and (drives_hash is distinct from p_drives_hash or started < clock_timestamp() - p_repeat)
        and not has_open_ranges()
    for update;
    if not found or has_open_ranges() then
        return;
    end if;
    select late_blob_bound(least(started, now()) - interval '7 days') into balanced_below from rebalancing
    where drives_hash = p_drives_hash
        and not exists (select from rebalance_range where failed_blobs > 0 or delayed_drives <> '{}');
    update rebalancing set pass = pass + 1, drives_hash = p_drives_hash, started = clock_timestamp();
    delete from rebalance_range;
    select blob_id into newest from blob order by blob_id desc limit 1;
    if not found then
        return;
    end if;
    select least(256, greatest(1, floor(reltuples / p_range_blobs))), least(100, 100 * 2000.0 / greatest(1, relpages))
    into ranges, percent
    from pg_class where oid = 'blob'::regclass;
    insert into rebalance_range (number, after_id, last_id)
    -- The first range starts at the lowest UUID of version 7.
    select row_number() over by_id - 1, lag(id, 1, '00000000-0000-7000-8000-000000000000') over by_id, id
    from (
        select unnest(percentile_disc(array(select n::float8 / ranges from generate_series(1, ranges - 1) as n))
            within group (order by blob_id)) as id
        from blob tablesample system (percent)
        where ranges > 1 and state = blob_live()
        union
        select newest
    ) as bound
    where id is not null
    window by_id as (order by id);
    update rebalance_range set finished = true, remaining_bytes = 0
    where last_id < balanced_below and (number + (select pass from rebalancing)) % 30 <> 0;
    update rebalance_range set scan_after = after_id where not finished;
end $$;

-- Repeats the scan for drains and exposed blobs, up to the newest blob, if the last one ended more than p_pause ago.
-- Rebalanced ranges stay finished. The pass gets a new number, so that running tasks cannot overwrite the positions.
create or replace function repeat_urgent_scan(p_pause interval) returns void language plpgsql as $$
declare
    newest uuid := (select blob_id from blob order by blob_id desc limit 1);
begin
    update rebalancing set pass = pass + 1
    where newest is not null and not exists (
        select from rebalance_range
        where scan_after is not null or scan_ended between clock_timestamp() - p_pause and clock_timestamp());
    if found then
        insert into rebalance_range as r (number, after_id, last_id, finished)
        select coalesce(max(number), 0), '00000000-0000-7000-8000-000000000000', newest, true from rebalance_range
        on conflict (number) do update set last_id = greatest(r.last_id, newest);
        update rebalance_range set scan_after = after_id;
    end if;
end $$;

-- Whether less urgent moves must wait: they would take the space that repairs, drains and exposed blobs need.
create or replace function has_urgent_moves() returns boolean language sql stable as $$
    select exists (select from rebalance_range where scan_after is not null)
        or exists (select from census_range where window_places > 0)
$$;
