-- Starts a replication of a bucket, or starts it again with all versions. Waits for the running commits, so that each
-- version is either added by its commit or older than `started`. With p_restores, existing versions also return to the
-- other store if they were deleted there for good.
create or replace function start_replication(p_bucket uuid, p_restores boolean, p_replication bigint) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform lock_bucket_exclusively(p_bucket);
    insert into replicated_bucket (bucket_id, replication_id, started, scanned_key, restores)
    select bucket_id, p_replication, clock_timestamp(), '', p_restores from bucket
    where bucket_id = p_bucket and versioning = versioning_enabled() and not closed
    on conflict (bucket_id, replication_id) do update set
        started = clock_timestamp(), scanned_key = '', scanned_ordinal = 0, retry_at = null, failures = 0,
        last_error = null, restores = p_restores;
    return found;
end $$;

-- Makes the replications of a bucket equal to a list from the global database. New ones and those with other filters
-- start with all versions. The entries of stopped ones have no effect any more; delete_unreplicated_versions deletes
-- them. Returns false if the bucket has no versioning.
create or replace function set_replications(p_bucket uuid, p_replications jsonb) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    wanted record;
    kept bigint[] := '{}';
begin
    -- Waits for the running commits, which could add entries.
    perform lock_bucket_exclusively(p_bucket);
    for wanted in select * from jsonb_to_recordset(p_replications) as (id bigint, endpoint text, filters jsonb) loop
        perform from replicated_bucket
        where bucket_id = p_bucket and replication_id = wanted.id and filters = wanted.filters;
        if not found then
            if not start_replication(p_bucket, false, wanted.id) then
                return false;
            end if;
        end if;
        update replicated_bucket set endpoint = wanted.endpoint, filters = wanted.filters
        where bucket_id = p_bucket and replication_id = wanted.id;
        kept := kept || wanted.id;
    end loop;
    delete from replicated_bucket where bucket_id = p_bucket and replication_id <> all (kept);
    if found then
        -- The other store still has the versions and could send them back, so deletions are remembered for a while. An
        -- hour ago, because versioning cannot be suspended in a bucket that has just received a replica.
        update bucket set replica_received = greatest(replica_received, now() - interval '1 hour')
        where bucket_id = p_bucket;
    end if;
    return true;
end $$;

-- Stops all replications of a bucket.
create or replace function stop_replication(p_bucket uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    if exists (select from replicated_bucket where bucket_id = p_bucket) then
        perform set_replications(p_bucket, '[]');
    end if;
end $$;

-- Deletes up to p_limit entries of a stopped replication of a bucket. The first entry of each key is deleted last,
-- because the others would wait for it after a new start. Returns the number of entries that it has found. One that a
-- gateway updates meanwhile gets another ctid and remains, so the queue is empty only if this is zero.
create or replace function delete_unreplicated_versions(p_bucket uuid, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    page tid[];
    queue bigint;
begin
    perform lock_bucket(p_bucket);
    -- Skips the queues of running replications without reading them.
    select min(replication_id) into queue from unreplicated_version where bucket_id = p_bucket;
    while exists (select from replicated_bucket where bucket_id = p_bucket and replication_id = queue) loop
        select min(replication_id) into queue from unreplicated_version
        where bucket_id = p_bucket and replication_id > queue;
    end loop;
    page := array(
        select ctid from unreplicated_version where bucket_id = p_bucket and replication_id = queue
        order by key desc, position desc limit p_limit);
    delete from unreplicated_version where ctid = any (page);
    return cardinality(page);
end $$;

-- Whether a replication copies a version. The first filter whose prefix matches decides.
create or replace function passes_filters(p_filters jsonb, p_key text, p_delete_marker boolean) returns boolean
language plpgsql immutable as $$
begin
    for i in 0 .. jsonb_array_length(p_filters) - 1 loop
        if starts_with(p_key, p_filters -> i ->> 'prefix') then
            return not p_delete_marker or (p_filters -> i -> 'deleteMarkers')::boolean;
        end if;
    end loop;
    return false;
end $$;

-- Adds a version to be copied, by one replication or by all of its bucket. The caller holds the lock of the key, or
-- that of the bucket alone.
create or replace function add_unreplicated_version(
    p_version object_version, p_existing boolean, p_settings_only boolean default false,
    p_restores boolean default false, p_replication bigint default null
) returns void
language plpgsql as $$
begin
    insert into unreplicated_version (
        bucket_id, replication_id, key, version_id, existing, settings_only, restores, due)
    select r.bucket_id, r.replication_id, p_version.key, p_version.version_id, p_existing, p_settings_only, p_restores,
        case when exists (
                select from unreplicated_version u
                where u.bucket_id = r.bucket_id and u.replication_id = r.replication_id
                    and u.key = p_version.key and not u.failing)
            then 'infinity' else now() end
    from replicated_bucket r
    where r.bucket_id = p_version.bucket_id and (p_replication is null or r.replication_id = p_replication)
        and passes_filters(r.filters, p_version.key, p_version.delete_marker);
end $$;

-- Adds up to p_limit versions that existed when the replication began, by key and age. Replicas are included, so that a
-- lost store can be filled again from its replica. It never waits for a lock.
create or replace function add_existing_versions(p_bucket uuid, p_replication bigint, p_limit integer) returns void
language plpgsql as $$
declare
    scan replicated_bucket;
    existing object_version;
    remaining integer := p_limit;
    next_key text;
begin
    select * into scan from replicated_bucket
    where bucket_id = p_bucket and replication_id = p_replication and scanned_key is not null for update skip locked;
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
                    perform add_unreplicated_version(existing, true, false, scan.restores, p_replication);
                end if;
            end loop;
        elsif scan.scanned_key <> '' then
            -- The key is being changed. The next call continues here.
            exit;
        end if;
        exit when remaining = 0;
        -- Keys outside the prefixes are never read. No key is between a key and itself followed by chr(1).
        select min(candidate.key) into next_key
        from jsonb_to_recordset(scan.filters) as f (prefix text) cross join lateral (
            select key from object_version
            where bucket_id = p_bucket and latest and key >= greatest(f.prefix collate "C", scan.scanned_key || chr(1))
            order by key limit 1) as candidate
        where starts_with(candidate.key, f.prefix);
        scan.scanned_key := next_key;
        scan.scanned_ordinal := 0;
        exit when next_key is null;
        -- Keys without versions to add cost time as well.
        remaining := remaining - 1;
    end loop;
    update replicated_bucket set scanned_key = scan.scanned_key, scanned_ordinal = scan.scanned_ordinal
    where bucket_id = p_bucket and replication_id = p_replication;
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
            where u.bucket_id = r.bucket_id and u.replication_id = r.replication_id
                and u.added > now() + interval '1 minute'
            limit 1000 for update skip locked) as early));
    -- Neither a lease nor a pause lasts longer than an hour.
    update unreplicated_version v set due = now()
    where v.ctid = any (array(
        select early.row_id from replicated_bucket r cross join lateral (
            select u.ctid as row_id from unreplicated_version u
            where u.bucket_id = r.bucket_id and u.replication_id = r.replication_id
                and u.due > now() + interval '61 minutes' and u.due < 'infinity'
            limit 1000 for update skip locked) as early));
end $$;

-- Returns versions to be copied, which are not available to others until the lease ends. Adds existing versions of some
-- replications while fewer than p_limit of them are available. Leaves out the stores in p_busy_endpoints.
create or replace function lease_versions(p_limit integer, p_lease interval, p_busy_endpoints text[])
returns table (
    bucket_id uuid, key text, "position" bigint, version_id uuid, existing boolean, attempts integer,
    replication_started timestamptz, settings_only boolean, restores boolean, replication_id bigint, endpoint text
)
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    scanned record;
    available integer;
begin
    if is_drill() then
        return;
    end if;
    perform correct_times_of_entries();
    for scanned in
        select r.bucket_id, r.replication_id from replicated_bucket r
        where r.scanned_key is not null and not is_paused(r.retry_at) and r.endpoint <> all (p_busy_endpoints)
        order by random() limit 5
    loop
        select count(*) into available from (
            select from unreplicated_version u
            where u.bucket_id = scanned.bucket_id and u.replication_id = scanned.replication_id
                and u.due <= now() and u.due < 'infinity' limit p_limit) as counted;
        if available < p_limit then
            perform add_existing_versions(scanned.bucket_id, scanned.replication_id, 4 * p_limit);
        end if;
    end loop;
    -- In random order, so that no replication waits for the others.
    return query
        with leased as (
            update unreplicated_version v set due = now() + p_lease, attempts = v.attempts + 1
            where v.ctid = any (array(
                select one.row_id
                from (
                    select r.bucket_id, r.replication_id from replicated_bucket r
                    where not is_paused(r.retry_at) and r.endpoint <> all (p_busy_endpoints)
                    order by random()) as replicated
                cross join lateral (
                    select u.ctid as row_id from unreplicated_version u
                    where u.bucket_id = replicated.bucket_id and u.replication_id = replicated.replication_id
                        and u.due <= now() and u.due < 'infinity'
                    order by u.due limit p_limit for update skip locked) as one
                limit p_limit))
            returning v.*)
        select v.bucket_id, v.key, v.position, v.version_id, v.existing, v.attempts, r.started, v.settings_only,
            v.restores, v.replication_id, r.endpoint
        from leased v join replicated_bucket r using (bucket_id, replication_id);
end $$;

-- Removes a version that was copied, and leases the next one of its key to the same caller.
create or replace function complete_replication(
    p_bucket uuid, p_key text, p_position bigint, p_lease interval, p_replication bigint
)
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
    delete from unreplicated_version v
    where v.bucket_id = p_bucket and v.replication_id = p_replication and v.key = p_key and v.position = p_position
    returning * into done;
    if done.failing then
        -- Later changes of the key were copied at the same time. The other store must get them again.
        perform add_unreplicated_version(o, true, true, false, p_replication) from object_version o
        where o.bucket_id = p_bucket and o.key = p_key and not o.latest and o.version_id = done.version_id;
        -- No index has both kinds of version, so one statement would read the whole table.
        perform add_unreplicated_version(o, true, true, false, p_replication) from object_version o
        where o.bucket_id = p_bucket and o.key = p_key and o.latest;
    end if;
    update replicated_bucket r set retry_at = null, failures = 0, last_error = null
    where r.bucket_id = p_bucket and r.replication_id = p_replication and r.failures > 0;
    return query
        update unreplicated_version v set due = now() + p_lease, attempts = v.attempts + 1
        where v.bucket_id = p_bucket and v.replication_id = p_replication and v.key = p_key
            and v.due = 'infinity' and v.position = (
            select min(u.position) from unreplicated_version u
            where u.bucket_id = p_bucket and u.replication_id = p_replication and u.key = p_key and not u.failing)
        returning v.bucket_id, v.key, v.position, v.version_id, v.existing, v.attempts,
            (select coalesce(max(r.started), 'epoch') from replicated_bucket r
                where r.bucket_id = v.bucket_id and r.replication_id = p_replication),
            v.settings_only, v.restores;
end $$;

-- Delays a version that could not be copied. With p_failing, the next version of its key becomes available.
create or replace function fail_replication(
    p_bucket uuid, p_key text, p_position bigint, p_pause interval, p_error text, p_failing boolean,
    p_replication bigint
) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform lock_key(p_bucket, p_key);
    update unreplicated_version v set
        due = now() + p_pause, last_error = p_error, failing = v.failing or p_failing,
        existing = v.existing or p_failing
    where v.bucket_id = p_bucket and v.replication_id = p_replication and v.key = p_key and v.position = p_position;
    update unreplicated_version v set due = now()
    where v.bucket_id = p_bucket and v.replication_id = p_replication and v.key = p_key
        and v.due = 'infinity' and v.position = (
        select min(u.position) from unreplicated_version u
        where u.bucket_id = p_bucket and u.replication_id = p_replication and u.key = p_key and not u.failing);
end $$;

-- Pauses a replication because the other store cannot be used. The pause doubles with each failure, up to
-- p_longest_pause. Reports of attempts that ran at the same time count once.
create or replace function pause_replication(
    p_bucket uuid, p_error text, p_longest_pause interval, p_replication bigint
) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    update replicated_bucket set
        retry_at = now() + least(interval '1 second' * power(2, least(failures, 20)), p_longest_pause),
        failures = failures + 1,
        last_error = p_error
    where bucket_id = p_bucket and replication_id = p_replication and not is_paused(retry_at);
end $$;
