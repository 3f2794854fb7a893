-- Snapshots and branches. Both are one row that names a time of a bucket; expire_history keeps what that time needs.

create or replace function create_snapshot(
    p_bucket uuid, p_name text, p_locked_until timestamptz, p_expires timestamptz default null
) returns snapshot
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    -- Half of them are reserved for schedules.
    most constant integer := 500;
    at timestamptz := cut_bucket(p_bucket);
    created snapshot;
begin
    if (select count(*) from snapshot where bucket_id = p_bucket and (expires is null) = (p_expires is null))
        >= most then
        perform refuse('LIMIT_EXCEEDED', format('a bucket can have %s snapshots: delete some first', most));
    end if;
    insert into snapshot values (p_bucket, p_name, at, p_locked_until, p_expires, feed_end(p_bucket))
    on conflict do nothing returning * into created;
    if not found then
        perform refuse('ALREADY_EXISTS', format('the bucket already has a snapshot with the name "%s"', p_name));
    end if;
    return created;
end $$;

-- Returns a snapshot and holds the lock of its bucket.
create or replace function snapshot_for_update(p_bucket uuid, p_name text) returns snapshot
language plpgsql as $$
declare
    known snapshot;
begin
    perform lock_bucket(p_bucket);
    select * into known from snapshot where bucket_id = p_bucket and name = p_name for update;
    if not found then
        perform refuse('NOT_FOUND', format('the bucket has no snapshot with the name "%s"', p_name));
    end if;
    return known;
end $$;

create or replace function require_unlocked(p_snapshot snapshot, p_at timestamptz) returns void
language plpgsql as $$
begin
    if p_snapshot.locked_until > p_at then
        perform refuse('OBJECT_LOCKED', format(
            'the snapshot "%s" is locked until %s', p_snapshot.name, time_text(p_snapshot.locked_until)));
    end if;
end $$;

create or replace function lock_snapshot(p_bucket uuid, p_name text, p_until timestamptz) returns snapshot
language plpgsql as $$
declare
    known snapshot := snapshot_for_update(p_bucket, p_name);
begin
    perform require_unlocked(known, p_until);
    update snapshot set locked_until = p_until, expires = case when expires < p_until then p_until else expires end
    where bucket_id = p_bucket and name = p_name returning * into known;
    return known;
end $$;

create or replace function delete_snapshot(p_bucket uuid, p_name text) returns void
language plpgsql as $$
begin
    perform require_unlocked(snapshot_for_update(p_bucket, p_name), clock_timestamp());
    delete from snapshot where bucket_id = p_bucket and name = p_name;
end $$;

-- Deletes expired snapshots, and creates one for all schedules of a bucket that are due. `refusal` is set if that failed.
create or replace function follow_snapshot_schedules(out was_due boolean, out refusal text)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    scheduled uuid;
    expires timestamptz;
    locked_until timestamptz;
begin
    delete from snapshot s where s.ctid = any (array(
        select e.ctid from snapshot e where e.expires <= now() limit 1000 for update skip locked));
    select bucket_id into scheduled from snapshot_schedule where due <= now() order by due limit 1;
    was_due := found;
    if not was_due then
        -- After the clock was ahead, these schedules would wait until it reaches that time again.
        update snapshot_schedule set due = now() where due > now() + every + interval '1 minute';
        return;
    end if;
    perform lock_bucket_exclusively(scheduled);
    with taken as (
        update snapshot_schedule set due = date_bin(every, now(), '2001-01-01 00:00:00+00') + every
        where bucket_id = scheduled and due <= now() returning keep, locked)
    select now() + max(keep), now() + max(keep) filter (where locked) into expires, locked_until from taken;
    if locked_until is not null then
        select nullif(least(locked_until, now() + max_lock), now()) into locked_until
        from bucket where bucket_id = scheduled;
    end if;
    if expires is not null then
        begin
            perform create_snapshot(
                scheduled, to_char(now() at time zone 'UTC', '"auto-"YYYYMMDD-HH24MISS'), locked_until, expires);
        exception when sqlstate 'AN002' then
            -- Earlier schedules have left too many snapshots. Those of other buckets must not wait for this one.
            refusal := format('the scheduled snapshot of the bucket %s was not created: %s', scheduled, sqlerrm);
        end;
    end if;
end $$;

-- A bucket without a name, for objects that are to become visible together in p_target, for which they count. It is
-- deleted when its lease ends.
create or replace function create_staging_bucket(p_bucket uuid, p_target uuid, p_lease interval) returns void
language sql as $$
    insert into bucket (bucket_id, versioning, history_retention, expires, target_id)
    values (p_bucket, versioning_off(), '0', now() + p_lease, p_target)
$$;

-- The branch expires soon, unless the caller confirms it after the global database has stored its name.
create or replace function create_branch(p_base uuid, p_at text, p_branch uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    -- A read looks at each layer, and a purge locks each branch.
    deepest constant integer := 8;
    most constant integer := 1000;
    cut timestamptz := cut_bucket(p_base);
begin
    if cardinality(layers_of(p_base, '-infinity')) > deepest then
        perform refuse('LIMIT_EXCEEDED', format('branches of branches can have %s levels', deepest));
    elsif (select count(*) from bucket where base_id = p_base) >= most then
        perform refuse('LIMIT_EXCEEDED', format('a bucket can have %s branches: delete some first', most));
    end if;
    insert into bucket (bucket_id, versioning, history_retention, history_from, cut, base_id, base_at, expires)
    select p_branch, versioning_off(), b.history_retention, b.cut, b.cut, p_base,
        least(resolve_time(p_base, p_at), b.cut), now() + interval '10 minutes'
    from bucket b where b.bucket_id = p_base;
    -- The rows of a snapshot are marked already.
    if p_at is not null and not is_snapshot_name(p_at) then
        perform start_hold_search(p_base);
    end if;
end $$;

-- Refuses the deletion of a bucket that others depend on. The caller holds its exclusive lock.
create or replace function require_no_dependants(p_bucket uuid) returns void
language plpgsql as $$
begin
    if exists (select from snapshot where bucket_id = p_bucket) then
        perform refuse('BUCKET_NOT_EMPTY', 'the bucket has snapshots: delete them first');
    elsif exists (select from bucket where base_id = p_bucket) then
        perform refuse('BUCKET_NOT_EMPTY', 'the bucket has branches: delete them first');
    elsif exists (select from bucket where bucket_id = p_bucket and change_id is not null)
            or exists (select from bucket_change where source_id = p_bucket and state = 'PREPARING') then
        perform refuse('CONFLICT', 'a restore or a merge uses the bucket: try again when it has ended');
    end if;
end $$;

-- Deletes a branch or a staging bucket with its objects and its unlocked snapshots. The row of a branch stays, like
-- that of any deleted bucket, but no longer counts usage.
create or replace function discard_bucket(p_bucket uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
begin
    perform lock_bucket_exclusively(p_bucket);
    select * into b from bucket where bucket_id = p_bucket and not closed;
    if not found then
        return;
    elsif b.base_id is null and b.expires is null then
        perform refuse('INVALID_BUCKET_STATE', 'the bucket is not a branch');
    end if;
    perform delete_snapshot(p_bucket, name) from snapshot where bucket_id = p_bucket;
    perform require_no_dependants(p_bucket);
    delete from snapshot_schedule where bucket_id = p_bucket;
    delete from bucket_change where bucket_id = p_bucket;
    insert into discarded_bucket values (p_bucket);
    if b.base_id is null then
        delete from bucket where bucket_id = p_bucket;
    else
        -- `expires` stays until the global database has deleted the name.
        update bucket set
            closed = true, discarded = true, history_retention = '0', base_id = null, merged_at = null, expires = now()
        where bucket_id = p_bucket;
    end if;
end $$;
