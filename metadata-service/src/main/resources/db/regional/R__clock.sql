-- What the history does after the clock of PostgreSQL was ahead.
--
-- The times of changes never go back (next_time). So once a bucket has a change with a time in the future, its later
-- changes may get such times too, until the clock has caught up. For each time from the jump until then, the history
-- would show an older state than the bucket had, and it would do so for good. These times are recorded and refused.

-- Whether a time comes from a clock that has been set back since. Small corrections of the clock do not count.
create or replace function is_in_future(p_time timestamptz) returns boolean language sql stable
as $$ select p_time > clock_timestamp() + interval '1 second' $$;

-- The recorded times, and those that check_clock has not seen yet. The jump came after the last reading of the clock
-- that is not in the future. Every read of a time calls this, so it does not scan usage_delta: those rows reach
-- bucket_usage in a moment, and restores and branches include them by their cut.
create or replace function unreliable_times_of(p_bucket uuid) returns tstzmultirange
language plpgsql stable as $$
declare
    times tstzmultirange;
    latest timestamptz;
begin
    select unreliable_times, greatest(cut, (select changed from bucket_usage where bucket_id = p_bucket))
    into times, latest from bucket where bucket_id = p_bucket;
    if is_in_future(latest) then
        times := times + multirange(tstzrange(
            (select coalesce(max(at), 'epoch') from clock_reading where at <= least(now(), latest)), latest, '(]'));
    end if;
    return times;
end $$;

-- Records the unreliable times of all buckets, and a reading of the clock. Services call it every few seconds.
create or replace function check_clock() returns void
language plpgsql as $$
declare
    kept_readings constant integer := 20000;
begin
    -- These ranges may only have seemed too old to gain a shard.
    delete from shard_summary where computed > now() + interval '1 second';
    -- A clock that is before all its readings is more likely wrong now, as after a start without a battery. It must
    -- not cost the buckets their whole history.
    if now() < (select min(at) from clock_reading) then
        return;
    end if;
    update bucket set unreliable_times = unreliable_times_of(bucket_id)
    where bucket_id = any (array(
        select id from (
            select bucket_id from bucket where cut > now()
            union select bucket_id from bucket_usage where changed > now()) as ahead (id)
        where unreliable_times_of(id) <> (select unreliable_times from bucket where bucket_id = id)));
    delete from clock_reading where at > now() and is_in_future(at);
    delete from clock_reading where at <= (select at from clock_reading order by at desc offset kept_readings limit 1);
    -- One reading after the last change is enough, because all later times have the same state.
    insert into clock_reading select now()
    where not exists (select from clock_reading where at > (select last_change_of_objects()))
    on conflict do nothing;
end $$;

-- Returns the time, unless it is unreliable. The time that undoes a restore or a merge is a cut, and so always exact.
create or replace function require_reliable_time(p_bucket uuid, p_at timestamptz) returns timestamptz
language plpgsql stable as $$
declare
    unreliable tstzrange := (select times from unnest(unreliable_times_of(p_bucket)) as times where times @> p_at);
begin
    if unreliable is not null and not exists (
            select from bucket_change where bucket_id = p_bucket and published = p_at + interval '1 microsecond') then
        perform refuse('INVALID_ARGUMENT', format(
            'the clock of the database was wrong, so the state of the bucket between %s and %s is unknown:'
            ' choose another time or a snapshot',
            time_text(lower(unreliable)), time_text(upper(unreliable) + interval '1 second')));
    end if;
    return p_at;
end $$;

-- Whether a key was deleted several times within these times. A put after a deletion has no former row whose time it
-- could follow, so the history does not tell which deletion was the last one.
create or replace function has_unordered_deletions(p_bucket uuid, p_key text, p_times tstzmultirange) returns boolean
language plpgsql stable as $$
begin
    return (
        with recent as (
            select since, until from object_history
            where bucket_id = p_bucket and key = p_key and until >= lower(p_times) order by until desc limit 1000)
        select count(*) > 1
        from (select until from recent where p_times @> until except all select since from recent) as deletions);
end $$;
