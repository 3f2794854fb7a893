-- What the audit, the sweep and the lifecycle remember (ADR 76). Ids begin with their time in Unix milliseconds.

create or replace function first_id_at(p_millis bigint) returns uuid language sql immutable parallel safe
as $$ select rpad(lpad(to_hex(p_millis), 12, '0'), 32, '0')::uuid $$;

create or replace function millis_of_id(p_id uuid) returns bigint language sql immutable parallel safe
as $$ select ('x' || encode(substr(uuid_send(p_id), 1, 6), 'hex'))::bit(48)::bigint $$;

-- A new range has p_rows blobs and as many stray shards at most, unless they share a millisecond. It ends with its
-- range of the census, so that the audit and the sweep arrive at the same bounds. A refresh keeps the bounds.
create or replace function end_of_shard_range(p_from bigint, p_rows integer) returns bigint language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    low uuid := first_id_at(p_from);
    following uuid := first_id_at(p_from + 1);
begin
    return coalesce(
        (select until_millis from shard_summary where from_millis = p_from and expires > now()),
        greatest(p_from + 1, millis_of_id(least(
            (select last_id from census_range where after_id < following order by after_id desc limit 1),
            (select blob_id from blob where blob_id >= low order by blob_id offset p_rows limit 1),
            (select shard_id from stray_shard where shard_id >= low order by shard_id offset p_rows limit 1)))));
end $$;

-- Summaries expire after 30 to 60 days, so that the rows of an unchanged store are not all read on the same day.
create or replace function store_shard_summary(p_from bigint, p_until bigint, p_summary bytea) returns void
language sql as $$
    delete from shard_summary where from_millis > p_from and from_millis < p_until;
    insert into shard_summary (from_millis, until_millis, summary, computed, expires)
    values (p_from, p_until, p_summary, now(), now() + (30 + abs(hashint8(p_from) % 31)) * interval '1 day')
    on conflict (from_millis) do update set
        until_millis = excluded.until_millis, summary = excluded.summary, computed = excluded.computed,
        expires = case when shard_summary.expires > now() then shard_summary.expires else excluded.expires end
$$;

-- A time of 0 removes its key.
create or replace function save_lifecycle(p_bucket uuid, p_progress bytea, p_keys text[], p_due bigint[]) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    insert into lifecycle_scan (bucket_id, progress) values (p_bucket, p_progress)
    on conflict (bucket_id) do update set progress = excluded.progress;
    delete from lifecycle_key where bucket_id = p_bucket
        and key = any (array(select name from unnest(p_keys, p_due) as given (name, due) where due = 0));
    insert into lifecycle_key as k (bucket_id, due_millis, key)
    select p_bucket, due, name from unnest(p_keys, p_due) as given (name, due) where due <> 0
    on conflict (key, bucket_id) do update set due_millis = excluded.due_millis
    where k.due_millis <> excluded.due_millis;
end $$;

-- Deletes the keys that were left behind when their bucket or its rules were deleted.
create or replace function forget_lifecycle_keys(p_memory interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_bitmapscan = off as $$
declare
    before bigint := extract(epoch from now() - p_memory) * 1000;
    forgotten integer;
begin
    delete from lifecycle_key where ctid = any (array(
        select past.row_id from lifecycle_scan s, lateral (
            select k.ctid as row_id from lifecycle_key k where k.bucket_id = s.bucket_id and due_millis < before
            order by due_millis limit p_limit for update skip locked) as past
        limit p_limit));
    get diagnostics forgotten = row_count;
    return forgotten;
end $$;
