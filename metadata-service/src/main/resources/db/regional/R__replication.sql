drop function if exists start_replication(uuid);

-- Starts the replication of a bucket, or starts it again with all versions. Waits for the running commits, so that each
-- version is either added by its commit or older than `started`. With p_restores, existing versions also return to the
-- other store if they were deleted there for good.
create or replace function start_replication(p_bucket uuid, p_restores boolean default false) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform lock_bucket_exclusively(p_bucket);
    insert into replicated_bucket (bucket_id, started, scanned_key, restores)
    select bucket_id, clock_timestamp(), '', p_restores from bucket
    where bucket_id = p_bucket and versioning = 1 and not closed
    on conflict (bucket_id) do update set
        started = clock_timestamp(), scanned_key = '', scanned_ordinal = 0, retry_at = null, failures = 0,
        last_error = null, restores = p_restores;
    return found;
end $$;

drop function if exists stop_replication(uuid, integer);

-- Stops the replication of a bucket. Its entries have no effect any more; delete_unreplicated_versions deletes them.
create or replace function stop_replication(p_bucket uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform from replicated_bucket where bucket_id = p_bucket;
    if found then
        -- Waits for the running commits, which could add entries.
        perform lock_bucket_exclusively(p_bucket);
        delete from replicated_bucket where bucket_id = p_bucket;
        -- The other store still has the versions and could send them back, so deletions are remembered for a while. An hour
        -- ago, because versioning cannot be suspended in a bucket that has just received a replica.
        update bucket set replica_received = greatest(replica_received, now() - interval '1 hour')
        where bucket_id = p_bucket;
    end if;
end $$;

-- Deletes up to p_limit entries of a bucket, unless its replication was started again. The first entry of each key
-- is deleted last, because the others would wait for it after a new start. Returns the number of entries that it has
-- found. One that a gateway updates meanwhile gets another ctid and remains, so the queue is empty only if this is zero.
create or replace function delete_unreplicated_versions(p_bucket uuid, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    page tid[];
begin
    perform lock_bucket(p_bucket);
    page := array(
        select ctid from unreplicated_version
        where bucket_id = p_bucket and not exists (select from replicated_bucket r where r.bucket_id = p_bucket)
        order by key desc, position desc limit p_limit);
    delete from unreplicated_version where ctid = any (page);
    return cardinality(page);
end $$;

drop function if exists add_unreplicated_version(object_version, boolean);
drop function if exists add_unreplicated_version(object_version, boolean, boolean);

-- Adds a version to be copied. The caller holds the lock of the key, or that of the bucket alone.
create or replace function add_unreplicated_version(
    p_version object_version, p_existing boolean, p_settings_only boolean default false,
    p_restores boolean default false
) returns void
language plpgsql as $$
begin
    insert into unreplicated_version (bucket_id, key, version_id, existing, settings_only, restores, due)
    select r.bucket_id, p_version.key, p_version.version_id, p_existing, p_settings_only, p_restores,
        case when exists (
                select from unreplicated_version u
                where u.bucket_id = r.bucket_id and u.key = p_version.key and not u.failing)
            then 'infinity' else now() end
    from replicated_bucket r where r.bucket_id = p_version.bucket_id;
end $$;

-- Adds up to p_limit versions that existed when the replication began, by key and age. Replicas are included, so that a
-- lost store can be filled again from its replica. It never waits for a lock.
create or replace function add_existing_versions(p_bucket uuid, p_limit integer) returns void
language plpgsql as $$
declare
    scan replicated_bucket;
    existing object_version;
    remaining integer := p_limit;
    next_key text;
begin
    select * into scan from replicated_bucket
    where bucket_id = p_bucket and scanned_key is not null for update skip locked;
    if not found then
        return;
    end if;
    while remaining > 0 loop
        if scan.scanned_key <> '' and try_lock_key(p_bucket, scan.scanned_key) then
            for existing in
                (select * from object_version
                where bucket_id = p_bucket and key = scan.scanned_key and not latest and ordinal > scan.scanned_ordinal
                order by ordinal limit remaining)
                union all
                select * from object_version
                where bucket_id = p_bucket and key = scan.scanned_key and latest and ordinal > scan.scanned_ordinal
            loop
                exit when remaining = 0;
                remaining := remaining - 1;
                scan.scanned_ordinal := existing.ordinal;
                -- Commits add the later ones. A time in the future comes from a clock that was ahead before.
                if existing.modified <= scan.started or existing.modified > now() then
                    perform add_unreplicated_version(existing, true, p_restores => scan.restores);
                end if;
            end loop;
        elsif scan.scanned_key <> '' then
            -- The key is being changed. The next call continues here.
            exit;
        end if;
        exit when remaining = 0;
        select key into next_key from object_version
        where bucket_id = p_bucket and key > scan.scanned_key and latest order by key limit 1;
        scan.scanned_key := next_key;
        scan.scanned_ordinal := 0;
        exit when next_key is null;
        -- Keys without versions to add cost time as well.
        remaining := remaining - 1;
    end loop;
    update replicated_bucket set scanned_key = scan.scanned_key, scanned_ordinal = scan.scanned_ordinal
    where bucket_id = p_bucket;
end $$;

-- Whether the other store is not tried until this time. Pauses last some seconds; a later end comes from a clock that
-- was ahead.
create or replace function is_paused(p_retry_at timestamptz) returns boolean language sql stable
as $$ select coalesce(p_retry_at > now() and p_retry_at < now() + interval '1 minute', false) $$;

-- Corrects the times of entries that were written while the database's clock was ahead. Otherwise they would wait until
-- the real time has caught up, and their age would be unknown.
create or replace function correct_times_of_entries() returns void
language plpgsql as $$
begin
    update unreplicated_version v set
        added = now(), due = case when v.due = 'infinity' then v.due else least(v.due, now()) end
    where v.ctid = any (array(
        select early.row_id from replicated_bucket r cross join lateral (
            select u.ctid as row_id from unreplicated_version u
            where u.bucket_id = r.bucket_id and u.added > now() + interval '1 minute'
            limit 1000 for update skip locked) as early));
    -- Neither a lease nor a pause lasts longer than an hour.
    update unreplicated_version v set due = now()
    where v.ctid = any (array(
        select early.row_id from replicated_bucket r cross join lateral (
            select u.ctid as row_id from unreplicated_version u
            where u.bucket_id = r.bucket_id and u.due > now() + interval '61 minutes' and u.due < 'infinity'
            limit 1000 for update skip locked) as early));
end $$;

-- Makes entries available that wait although their key has no earlier one. Earlier releases could leave such entries,
-- and no other function would ever lease them. It reads only the oldest waiting entries of each bucket: all others stop
-- waiting in time, so the abandoned ones become the oldest.
create or replace function resume_abandoned_entries() returns void
language plpgsql as $$
begin
    update unreplicated_version v set due = now()
    where v.ctid = any (array(
        select abandoned.row_id from replicated_bucket r
        cross join lateral (
            select u.key, u.position from unreplicated_version u
            where u.bucket_id = r.bucket_id and u.due = 'infinity' order by u.position limit 10) as oldest
        cross join lateral (
            select u.ctid as row_id from unreplicated_version u
            where u.bucket_id = r.bucket_id and u.key = oldest.key and u.position = oldest.position
                and u.due = 'infinity' and not exists (
                    select from unreplicated_version e
                    where e.bucket_id = u.bucket_id and e.key = u.key and e.position < u.position and not e.failing
                    offset 0)
            for update skip locked) as abandoned));
end $$;

drop function if exists lease_unreplicated_versions(integer, interval);
drop function if exists complete_replication(uuid, text, bigint, interval);

-- Returns versions to be copied, which are not available to others until the lease ends. Adds existing versions of some
-- buckets while fewer than p_limit of them are available.
create function lease_unreplicated_versions(p_limit integer, p_lease interval)
returns table (
    bucket_id uuid, key text, "position" bigint, version_id uuid, existing boolean, attempts integer,
    replication_started timestamptz, settings_only boolean, restores boolean
)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    scanned uuid;
    available integer;
begin
    perform correct_times_of_entries(), resume_abandoned_entries();
    for scanned in
        select r.bucket_id from replicated_bucket r
        where r.scanned_key is not null and not is_paused(r.retry_at) order by random() limit 5
    loop
        select count(*) into available from (
            select from unreplicated_version u
            where u.bucket_id = scanned and u.due <= now() and u.due < 'infinity' limit p_limit) as counted;
        if available < p_limit then
            perform add_existing_versions(scanned, 4 * p_limit);
        end if;
    end loop;
    -- In random order, so that no bucket waits for the others.
    return query
        update unreplicated_version v set due = now() + p_lease, attempts = v.attempts + 1
        where v.ctid = any (array(
            select one.row_id
            from (
                select r.bucket_id from replicated_bucket r
                where not is_paused(r.retry_at) order by random()) as replicated
            cross join lateral (
                select u.ctid as row_id from unreplicated_version u
                where u.bucket_id = replicated.bucket_id and u.due <= now() and u.due < 'infinity'
                order by u.due limit p_limit for update skip locked) as one
            limit p_limit))
        returning v.bucket_id, v.key, v.position, v.version_id, v.existing, v.attempts,
            (select coalesce(max(r.started), 'epoch') from replicated_bucket r where r.bucket_id = v.bucket_id),
            v.settings_only, v.restores;
end $$;

-- Removes a version that was copied, and leases the next one of its key to the same caller.
create function complete_replication(p_bucket uuid, p_key text, p_position bigint, p_lease interval)
returns table (
    bucket_id uuid, key text, "position" bigint, version_id uuid, existing boolean, attempts integer,
    replication_started timestamptz, settings_only boolean, restores boolean
)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    done unreplicated_version;
begin
    perform lock_key(p_bucket, p_key);
    delete from unreplicated_version v where v.bucket_id = p_bucket and v.key = p_key and v.position = p_position
    returning * into done;
    if done.failing then
        -- Later changes of the key were copied at the same time. The other store must get them again.
        perform add_unreplicated_version(o, true, true) from object_version o
        where o.bucket_id = p_bucket and o.key = p_key and (o.latest or o.version_id = done.version_id);
    end if;
    update replicated_bucket r set retry_at = null, failures = 0, last_error = null
    where r.bucket_id = p_bucket and r.failures > 0;
    return query
        update unreplicated_version v set due = now() + p_lease, attempts = v.attempts + 1
        where v.bucket_id = p_bucket and v.key = p_key and v.due = 'infinity' and v.position = (
            select min(u.position) from unreplicated_version u
            where u.bucket_id = p_bucket and u.key = p_key and not u.failing)
        returning v.bucket_id, v.key, v.position, v.version_id, v.existing, v.attempts,
            (select coalesce(max(r.started), 'epoch') from replicated_bucket r where r.bucket_id = v.bucket_id),
            v.settings_only, v.restores;
end $$;

-- Delays a version that could not be copied. With p_failing, the next version of its key becomes available.
create or replace function fail_replication(
    p_bucket uuid, p_key text, p_position bigint, p_pause interval, p_error text, p_failing boolean
) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform lock_key(p_bucket, p_key);
    update unreplicated_version v set
        due = now() + p_pause, last_error = p_error, failing = v.failing or p_failing, existing = v.existing or p_failing
    where v.bucket_id = p_bucket and v.key = p_key and v.position = p_position;
    update unreplicated_version v set due = now()
    where v.bucket_id = p_bucket and v.key = p_key and v.due = 'infinity' and v.position = (
        select min(u.position) from unreplicated_version u
        where u.bucket_id = p_bucket and u.key = p_key and not u.failing);
end $$;

-- Pauses the replication of a bucket because the other store cannot be used. The pause doubles with each failure, up to
-- p_longest_pause. Reports of attempts that ran at the same time count once.
create or replace function pause_replication(p_bucket uuid, p_error text, p_longest_pause interval) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    update replicated_bucket set
        retry_at = now() + least(interval '1 second' * power(2, least(failures, 20)), p_longest_pause),
        failures = failures + 1,
        last_error = p_error
    where bucket_id = p_bucket and not is_paused(retry_at);
end $$;
