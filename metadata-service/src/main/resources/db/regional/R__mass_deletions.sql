-- How a mass deletion is noticed, and when its report ends. Writes only count their removals (removal_count). If the
-- counts are unusual, the background examines a limited number of rows to learn whether objects were really lost.

-- The keys with noncurrent versions that clients have changed since a time, or null if there are too many rows. No
-- index has that time, so this reads the noncurrent versions if they are few, and otherwise the latest ones.
create or replace function superseded_keys(p_bucket uuid, p_from timestamptz, p_limit integer) returns text[]
language plpgsql stable as $$
declare
    -- Reading a row in order is much cheaper than looking one up.
    most_latest constant integer := 10 * p_limit;
    keys text[] := array(select key from object_version where bucket_id = p_bucket and not latest limit p_limit);
begin
    if cardinality(keys) < p_limit then
        return array(
            select key from object_version
            where bucket_id = p_bucket and latest and key = any (keys) and since >= p_from
                and author is distinct from ':lifecycle:');
    elsif exists (select from object_version where bucket_id = p_bucket and latest offset most_latest) then
        return null;
    end if;
    return array(
        select key from object_version l
        where bucket_id = p_bucket and latest and since >= p_from and author is distinct from ':lifecycle:'
            and exists (select from object_version where bucket_id = p_bucket and key = l.key and not latest offset 0)
        limit p_limit);
end $$;

-- The keys that may have lost their object in a period, and whether p_limit was sufficient to find all of them.
create or replace function removed_keys(
    b bucket, p_from timestamptz, p_until timestamptz, p_limit integer, out keys text[], out complete boolean
) language plpgsql stable as $$
declare
    held timestamptz := '-infinity';
begin
    -- With versioning, removed objects stay in the bucket.
    if b.versioning <> versioning_off() then
        keys := superseded_keys(b.bucket_id, p_from, p_limit);
        p_limit := coalesce(p_limit - cardinality(keys), 0);
    end if;
    while held is not null and p_limit > 0 loop
        select keys || array_agg(key) filter (where since < p_from and removed_by is distinct from ':lifecycle:'),
            p_limit - count(*)::integer
        into keys, p_limit
        from (
            select key, since, (version).removed_by from object_history
            where bucket_id = b.bucket_id and held_at = held and until between p_from and p_until
            order by until limit p_limit) as page;
        select held_at into held from object_history
        where bucket_id = b.bucket_id and held_at > held order by held_at limit 1;
    end loop;
    keys := array(select distinct unnest(keys));
    complete := p_limit > 0;
end $$;

-- Whether an author has deleted its own recent upload. An object that a change has brought has an origin.
create or replace function is_cleanup(p_before object_version, p_after object_version, p_at timestamptz)
returns boolean language sql stable as $$
    select (not is_object(p_after) and p_before.origin is null and not is_old(p_before.modified, p_at)
        and p_before.author = coalesce(p_after.author, p_before.removed_by)) is true
$$;

create or replace function counted_removals(p_bucket uuid, p_from timestamptz, p_until timestamptz, p_only_old boolean)
returns bigint language sql stable as $$
    select coalesce(sum(case when p_only_old then old_objects else objects end), 0)::bigint from removal_count
    where bucket_id = p_bucket and minute between date_trunc('minute', p_from) and p_until and first_change >= p_from
$$;

-- The counted removals of a period, or 0 if changes have restored nine tenths of that number.
create or replace function unrestored_removals(
    p_bucket uuid, p_from timestamptz, p_until timestamptz, p_only_old boolean
) returns bigint language plpgsql stable as $$
declare
    removals bigint := counted_removals(p_bucket, p_from, p_until, p_only_old);
    restored bigint;
    unrelated bigint;
begin
    select coalesce(sum(deleted), 0) into unrelated from edit_count where bucket_id = p_bucket and minute > p_until;
    if p_only_old then
        unrelated := unrelated + counted_removals(p_bucket, '-infinity', p_until, false) - removals;
    end if;
    -- The user of one folder can delete and restore at will, so changes of a prefix count only with their net gain.
    select coalesce(sum(greatest(added + replaced - removed, 0)) filter (where prefix = ''), 0)
        + greatest(sum(added - deleted) filter (where prefix <> '') - unrelated, 0)
    into restored from bucket_change
    where bucket_id = p_bucket and kind in ('RESTORE', 'UNDELETE', 'UNDO') and published > p_from;
    return case when restored >= 0.9 * removals then 0 else removals end;
end $$;

-- How many objects existed before a period, were deleted or overwritten in it, and are not back. Beyond the size of the
-- sample it is an estimate. If there are too many rows, the counts decide: all removals if most of the examined rows
-- were losses, and otherwise those of old objects, so that temporary files neither look like a loss nor hide one.
create or replace function lost_objects(b bucket, p_from timestamptz, p_until timestamptz, p_most_rows integer = 50000)
returns bigint language plpgsql stable set jit = off as $$
declare
    sample_size constant integer := 2000;
    examined record := removed_keys(b, p_from, p_until, p_most_rows);
    sample text[] := array(
        select k from unnest(examined.keys) as k order by md5(k || b.bucket_id::text) limit sample_size);
    weight float8 := cardinality(examined.keys)::float8 / greatest(cardinality(sample), 1);
    before object_version[] := versions_in(layers_of(b.bucket_id, p_from - interval '1 microsecond'), sample);
    after object_version[] := versions_in(layers_of(b.bucket_id, p_until), sample);
    present object_version[] := versions_in(layers_of(b.bucket_id, 'infinity'), sample);
    lost float8 := 0;
    still_lost float8 := 0;
begin
    for i in 1 .. cardinality(sample) loop
        continue when not loses_content(before[i], after[i]) or is_cleanup(before[i], after[i], p_from);
        lost := lost + weight;
        still_lost := still_lost + weight * loses_content(before[i], present[i])::integer;
    end loop;
    return greatest(still_lost::bigint, case when not examined.complete
        then unrestored_removals(b.bucket_id, p_from, p_until, p_only_old => 2 * lost < p_most_rows) end);
end $$;

-- Whether the bucket has a mass deletion that its history and the counts of its edits still cover.
create or replace function can_undo_mass_deletion(b bucket) returns boolean language sql stable
as $$ select coalesce(b.mass_deletion > greatest(b.history_from, now() - interval '7 days'), false) $$;

-- A few objects may stay lost, because an undo keeps the changes of other authors.
create or replace function is_mass_deletion_undone(b bucket) returns boolean language plpgsql stable as $$
begin
    return can_undo_mass_deletion(b)
        and lost_objects(b, b.mass_deletion, b.mass_deletion_until) <= least(99, b.mass_deletion_objects / 10);
end $$;

-- Ends the report of the present mass deletion. An earlier one takes its place, and only a dismissal ends that.
create or replace function clear_mass_deletion(p_bucket uuid, p_dismissed boolean default false) returns void
language plpgsql as $$
begin
    update bucket b set
        mass_deletion = earlier_mass_deletion, mass_deletion_until = earlier_mass_deletion,
        mass_deletion_objects = earlier_mass_deletion_objects, mass_deletion_checked = null,
        mass_deletion_cleared = greatest(mass_deletion_cleared, least(mass_deletion_until, clock_timestamp())),
        earlier_mass_deletion = null, earlier_mass_deletion_objects = 0
    where bucket_id = p_bucket and mass_deletion is not null and (p_dismissed or can_undo_mass_deletion(b));
end $$;

-- Fewer removals in a minute are never unusual.
create or replace function least_unusual_rate() returns integer immutable parallel safe return 20;

-- The minutes after a time with five times the highest rate of the week before it. Old objects have a rate of their
-- own, because any writer can raise that of all objects unnoticed, with temporary files.
create or replace function unusual_minutes(p_bucket uuid, p_after timestamptz) returns setof removal_count
language sql stable as $$
    with usual as materialized (
        select max(objects) as objects, max(old_objects) as old_objects from removal_count
        where bucket_id = p_bucket and minute <= p_after)
    select r.* from removal_count r, usual
    where r.bucket_id = p_bucket and r.minute > p_after
        and (r.objects >= greatest(least_unusual_rate(), 5 * usual.objects)
            or r.old_objects >= greatest(least_unusual_rate(), 5 * usual.old_objects))
$$;

-- Counts the losses among rows that are about to leave the history early, because lost_objects will not find them.
-- Otherwise a writer could hide a mass deletion by filling a quota.
create or replace function count_evicted_losses(p_bucket uuid, p_rows tid[]) returns void language plpgsql as $$
declare
    present layer[] := layers_of(p_bucket, 'infinity');
    began timestamptz := (select min(until) from object_history where ctid = any (p_rows));
    first_minute timestamptz := least(
        date_trunc('minute', began), (select min(minute) from unusual_minutes(p_bucket, now() - interval '1 hour')));
begin
    select least(began, min(first_change)) into began from removal_count
    where bucket_id = p_bucket and minute >= first_minute - interval '1 minute';
    began := greatest(began, (select mass_deletion_cleared from bucket where bucket_id = p_bucket));
    with removed as materialized (
        select until, version as before, version_in(present, key) as after from object_history
        where ctid = any (p_rows) and since < began and until >= began and (version).latest
            and (version).removed_by is distinct from ':lifecycle:')
    insert into removal_count as r (bucket_id, minute, first_change, objects, evicted_objects)
    select p_bucket, date_trunc('minute', until), min(until), 0, count(*) from removed
    where loses_content(before, after) and not is_cleanup(before, after, began) group by 2 order by 2
    on conflict (bucket_id, minute) do update set evicted_objects = r.evicted_objects + excluded.evicted_objects;
end $$;

-- Marks a bucket if clients have removed objects at an unusual rate, and it has lost at least 1,000 objects, or 100
-- that were a tenth of it.
create or replace function note_mass_deletion(b bucket) returns void language plpgsql as $$
declare
    unusual record;
    threshold bigint;
    began timestamptz;
    lost bigint;
begin
    -- The deletions may have begun in the last seconds of the minute before, and ended in the minute after.
    select coalesce(min(minute) filter (where first_change > b.mass_deletion_cleared), min(minute))
            - interval '1 minute' as since,
        max(minute) + interval '2 minutes' as until, sum(objects) as objects
    into unusual from unusual_minutes(b.bucket_id, now() - interval '1 hour')
    where minute > b.mass_deletion_cleared - interval '1 minute';
    threshold := least(1000, greatest(100, (
        select (objects + unusual.objects) / 10 from bucket_usage where bucket_id = b.bucket_id)));
    select greatest(min(first_change), b.mass_deletion_cleared) into began from removal_count
    where bucket_id = b.bucket_id and minute >= unusual.since;
    if coalesce(unusual.objects, 0) < threshold then
        return;
    elsif can_undo_mass_deletion(b) or began < b.mass_deletion_until then
        -- The first deletions may be counted after later ones, so a known beginning can still move back.
        began := least(began, b.mass_deletion);
    else
        b.earlier_mass_deletion := least(b.earlier_mass_deletion, b.mass_deletion);
        b.earlier_mass_deletion_objects := b.earlier_mass_deletion_objects + b.mass_deletion_objects;
        b.mass_deletion_objects := 0;
    end if;
    lost := lost_objects(b, began, unusual.until);
    if began <= b.history_from then
        -- The counts stand in for the missing part of the history.
        select greatest(lost, least(lost + sum(evicted_objects), sum(objects)), sum(old_objects))
        into lost from removal_count
        where bucket_id = b.bucket_id and minute between date_trunc('minute', began) and unusual.until
            and first_change >= began;
    end if;
    update bucket set
        mass_deletion = began, mass_deletion_until = unusual.until,
        mass_deletion_objects = greatest(lost, b.mass_deletion_objects),
        earlier_mass_deletion = b.earlier_mass_deletion, earlier_mass_deletion_objects = b.earlier_mass_deletion_objects
    where bucket_id = b.bucket_id and lost >= threshold and mass_deletion_cleared = b.mass_deletion_cleared
        and (lost > mass_deletion_objects or mass_deletion <> began or mass_deletion_until <> unusual.until);
end $$;

-- Whether to check again if the objects are back. The pauses grow with the age of the mass deletion, up to an hour.
create or replace function is_recheck_due(b bucket) returns boolean language plpgsql stable as $$
declare
    checked timestamptz := coalesce(b.mass_deletion_checked, b.mass_deletion);
begin
    return can_undo_mass_deletion(b) and (
        exists (
            select from bucket_change where bucket_id = b.bucket_id and published > checked and added + replaced > 0)
        or now() >= checked + least((checked - b.mass_deletion) / 4, interval '1 hour') and exists (
            select from bucket_usage where bucket_id = b.bucket_id and changed > checked - interval '5 minutes'));
end $$;

-- The buckets for examine_removals. If the time is not sufficient for all, chance decides which ones wait.
create or replace function buckets_to_examine() returns setof uuid
language sql set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
    select bucket_id from (
        select bucket_id from removal_count
        where minute > now() - interval '5 minutes' and objects >= least_unusual_rate()
        union
        select bucket_id from bucket b where mass_deletion is not null and is_recheck_due(b)) as due
    order by random()
$$;

-- Notes a new mass deletion, or clears one that is undone. It locks the row of the bucket only after all reading, and
-- needs a transaction of its own so that this lock is short.
create or replace function examine_removals(p_bucket uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
    due boolean;
begin
    -- One examination at a time limits the load, and lets each see the result of the one before.
    perform pg_advisory_xact_lock(hashtextextended('mass deletions', 0));
    select * into b from bucket where bucket_id = p_bucket and not closed;
    if not found then
        return;
    end if;
    due := is_recheck_due(b);
    if due and is_mass_deletion_undone(b) then
        perform clear_mass_deletion(p_bucket);
    else
        perform note_mass_deletion(b);
        update bucket set mass_deletion_checked = now() where bucket_id = p_bucket and due;
    end if;
end $$;

create or replace function forget_removal_counts(p_limit integer) returns integer
language sql set enable_seqscan = off set enable_bitmapscan = off as $$
    with gone as (
        delete from removal_count where ctid = any (array(
            select ctid from removal_count where minute < now() - interval '8 days'
            limit p_limit for update skip locked))
        returning 1)
    select count(*)::integer from gone
$$;

-- The author of two thirds of the removals in the busiest minute of a mass deletion's first hour, or null.
create or replace function mass_deletion_author(b bucket) returns text language plpgsql stable as $$
declare
    peak removal_count;
begin
    select * into peak from removal_count
    where bucket_id = b.bucket_id
        and minute between date_trunc('minute', b.mass_deletion) and b.mass_deletion + interval '1 hour'
    order by objects desc, minute limit 1;
    return (
        select nullif(author, '') from edit_count
        where bucket_id = b.bucket_id and minute = peak.minute and 3 * removed >= 2 * peak.objects limit 1);
end $$;

-- The last edit of a mass deletion so far, or null if it is unknown. It ends before the first hour without a minute
-- that note_mass_deletion would find unusual.
create or replace function mass_deletion_end(b bucket) returns timestamptz language plpgsql stable as $$
declare
    first_minute timestamptz := date_trunc('minute', b.mass_deletion);
    last_minute timestamptz;
begin
    if b.mass_deletion is null then
        return null;
    end if;
    select min(minute) into last_minute from (
        select minute, lead(minute) over (order by minute) as next_minute
        from unusual_minutes(b.bucket_id, first_minute - interval '1 hour') where minute >= first_minute) as unusual
    where next_minute is null or next_minute > minute + interval '1 hour';
    -- The deletions may have ended in the first seconds of the minute after.
    return (
        select max(last_change) from edit_count
        where bucket_id = b.bucket_id and removed > 0 and last_change >= b.mass_deletion
            and minute between last_minute - interval '1 minute' and last_minute + interval '1 minute');
end $$;
