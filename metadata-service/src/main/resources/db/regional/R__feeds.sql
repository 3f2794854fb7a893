-- The change feeds of buckets: how their events are numbered, read and deleted. R__2_events.sql has the side of the
-- writers, which never touch the row in `feed`. That row is locked after the bucket and its row.

-- How long events are kept, and how long a feed stays on without a reader.
create or replace function feed_retention() returns interval immutable parallel safe return interval '7 days';

-- What an event counts in history_metadata_bytes: roughly its row and its index entry.
create or replace function event_size(p_event object_event) returns bigint language sql immutable parallel safe
as $$ select 512::bigint + octet_length(p_event.key) $$;

-- Switches a feed on. Writers that are running may not notice it, so cursors are given out only after open_feed.
create or replace function start_feed(p_bucket uuid) returns void language plpgsql as $$
begin
    update bucket set has_feed = true where bucket_id = p_bucket and not has_feed;
    if found then
        insert into feed (bucket_id) values (p_bucket)
        on conflict (bucket_id) do update set
            complete_since = excluded.complete_since, tail_numbered = excluded.tail_numbered;
    end if;
end $$;

create or replace function start_feed_for_notifications() returns trigger language plpgsql as $$
begin
    perform start_feed(new.bucket_id);
    return null;
end $$;

create or replace trigger start_feed_for_notifications after insert or update of notifications, closed on bucket
for each row when (new.notifications is not null and not new.closed and not new.has_feed)
execute function start_feed_for_notifications();

-- Keeps a feed on for a reader. The first one waits for the running writers, so that all later commits have events.
-- Returns whether the feed is on.
create or replace function open_feed(p_bucket uuid, p_start boolean) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    if not exists (select from bucket where bucket_id = p_bucket and not closed) then
        perform refuse('NO_SUCH_BUCKET');
    elsif not p_start and not (select has_feed from bucket where bucket_id = p_bucket) then
        return false;
    elsif exists (select from feed where bucket_id = p_bucket and is_near(last_read, '1 hour')) then
        return true;
    end if;
    update feed set last_read = now() where bucket_id = p_bucket and last_read is not null;
    if not found then
        perform lock_bucket_exclusively(p_bucket);
        perform start_feed(p_bucket);
        update feed set last_read = now() where bucket_id = p_bucket;
    end if;
    return true;
end $$;

-- A time in the future, from a clock that was wrong, must not count as recent until the clock reaches it.
create or replace function is_near(p_time timestamptz, p_distance interval) returns boolean language sql stable
as $$ select coalesce(p_time between now() - p_distance and now() + p_distance, false) $$;

-- Gives up to p_limit committed events the next positions, and returns their number. A writer of a key begins after the
-- commit of the one before, so the order of the ids keeps that of each key. An event that commits late with a low id
-- gets a later position, and so no reader skips it.
create or replace function number_events(p_bucket uuid, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    last_position bigint;
    numbered_at timestamptz;
    events integer;
    bytes bigint;
begin
    if not has_pending_events(p_bucket) then
        return 0;
    end if;
    select head into strict last_position from feed where bucket_id = p_bucket for update;
    numbered_at := clock_timestamp();
    with taken as (
        delete from pending_event where ctid = any (array(
            select ctid from pending_event where bucket_id = p_bucket order by event_id limit p_limit))
        returning event_id, event
    ), added as (
        insert into feed_event (bucket_id, position, numbered, event)
        select p_bucket, last_position + row_number() over (order by event_id), numbered_at, event from taken)
    select count(*), sum(event_size(event)) into events, bytes from taken;
    if events > 0 then
        update feed set head = last_position + events where bucket_id = p_bucket;
        perform note_history(p_bucket, false, 0, bytes);
        -- Deletions go on in a database that is nearly full, so their events take the place of older ones.
        perform shorten_feed(p_bucket, null, events) where current_setting('anvil.disk_full', true) = 'on';
    end if;
    return events;
end $$;

-- Searches from the end, because the index begins with the entries of deleted rows.
create or replace function has_pending_events(p_bucket uuid) returns boolean language plpgsql stable as $$
begin
    perform from pending_event where bucket_id = p_bucket order by event_id desc limit 1;
    return found;
end $$;

create or replace function has_events_after(p_bucket uuid, p_position bigint) returns boolean
language plpgsql stable as $$
begin
    return exists (select from feed where bucket_id = p_bucket and head > p_position) or has_pending_events(p_bucket);
end $$;

-- The head after all committed events are numbered; null if the feed is off. Under the exclusive lock of the bucket, it
-- separates the earlier writes from the later ones.
create or replace function feed_end(p_bucket uuid) returns bigint language plpgsql stable as $$
begin
    return (
        select head + (select count(*) from pending_event where bucket_id = p_bucket)
        from feed join bucket using (bucket_id) where bucket_id = p_bucket and has_feed);
end $$;

-- A database that has lost commits uses their positions again, but at other times. So equal stamps mean equal events up
-- to that position, as equal terms do in the log of Raft.
create or replace function cursor_stamp(p_bucket uuid, p_position bigint, p_numbered timestamptz, p_salt bigint)
returns bigint language sql stable parallel safe as $$
    select hashint8extended(
        p_position, uuid_hash_extended(p_bucket, (extract(epoch from p_numbered) * 1000000)::bigint # p_salt))
$$;

-- Null if the feed does not have this position.
create or replace function stamp_at(p_bucket uuid, p_position bigint) returns bigint language plpgsql stable as $$
begin
    return (
        select cursor_stamp(p_bucket, p_position, case when p_position = tail then tail_numbered
            else (select numbered from feed_event e where e.bucket_id = p_bucket and e.position = p_position) end,
            (select cursor_salt from catalogue where only_row))
        from feed where bucket_id = p_bucket and p_position between tail and head);
end $$;

-- Deletions are halted after every kind of restore. Even a reader whose events have all survived it may have listed
-- objects that are gone now.
create or replace function expire_cursors_after_restore() returns trigger language plpgsql as $$
begin
    new.cursor_salt := uuid_hash_extended(gen_random_uuid(), 0);
    return new;
end $$;

create or replace trigger expire_cursors_after_restore before update of halted_at on catalogue
for each row when (new.halted_at is not null and new.halted_at is distinct from old.halted_at)
execute function expire_cursors_after_restore();

-- The position before the first event since a time, or the head for null. Positions have no gaps, so a binary search
-- needs no index by time.
create or replace function position_at(f feed, p_since timestamptz) returns bigint
language plpgsql stable set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_skipped constant integer := 200000;
    low bigint := case when p_since is null then f.head else f.tail end;
    high bigint := f.head;
    middle bigint;
begin
    while low < high loop
        middle := (low + high + 1) / 2;
        if (select numbered < p_since from feed_event e where bucket_id = f.bucket_id and e.position = middle) then
            low := middle;
        else
            high := middle - 1;
        end if;
    end loop;
    -- An event is numbered some time after it has occurred.
    high := least(f.head, low + most_skipped);
    return coalesce((
        select e.position - 1 from feed_event e
        where bucket_id = f.bucket_id and e.position > low and e.position <= high and (event).occurred >= p_since
        order by e.position limit 1), high);
end $$;

create or replace function require_cursor(f feed, p_position bigint, p_stamp bigint) returns void
language plpgsql stable as $$
begin
    if stamp_at(f.bucket_id, p_position) is distinct from p_stamp then
        perform refuse('CURSOR_EXPIRED', case
            when f.last_read is null then 'the cursor is not valid, because the change feed of the bucket was off'
            when p_position < f.tail
                then 'the cursor has expired, and the change feed now begins at ' || time_text(f.complete_since)
            else 'the cursor belongs to another bucket, or is from before a restore of the database or a time in which'
                ' the change feed was off'
            end || ': get a new cursor, and list the bucket again');
    end if;
end $$;

-- Returns the events after a cursor or before it, and then a row without an event that has the next cursor. Without a
-- stamp, it continues at the oldest event if the position has expired, and includes erased events, so that a
-- subscription can pass them.
create or replace function read_feed(
    p_bucket uuid, p_position bigint, p_stamp bigint, p_prefix text, p_limit integer, p_backwards boolean
) returns table (feed_position bigint, stamp bigint, event object_event, more boolean, complete_since timestamptz)
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_examined constant integer := 10000;
    salt bigint := (select cursor_salt from catalogue where only_row);
    f feed;
    reached bigint;
    page feed_event[];
begin
    select * into f from feed where bucket_id = p_bucket;
    if p_stamp is not null then
        perform require_cursor(f, p_position, p_stamp);
    elsif not found then
        perform refuse('NOT_FOUND', 'the bucket has no change feed');
    end if;
    p_position := greatest(p_position, f.tail);
    if p_backwards then
        reached := greatest(f.tail, p_position - most_examined);
        page := array(
            select e from feed_event e
            where e.bucket_id = p_bucket and e.position > reached and e.position <= p_position
                and starts_with((e.event).key, p_prefix) and (e.event).key <> ''
            order by e.position desc limit p_limit);
        reached := coalesce(page[p_limit].position - 1, reached);
    else
        reached := least(f.head, p_position + most_examined);
        page := array(
            select e from feed_event e
            where e.bucket_id = p_bucket and e.position > p_position and e.position <= reached
                and starts_with((e.event).key, p_prefix) and ((e.event).key <> '' or p_stamp is null)
            order by e.position limit p_limit);
        reached := coalesce(page[p_limit].position, reached);
    end if;
    return query
    select e.position, cursor_stamp(p_bucket, e.position, e.numbered, salt), e.event, null::boolean, null::timestamptz
    from unnest(page) as e;
    feed_position := reached;
    stamp := stamp_at(p_bucket, reached);
    more := case when p_backwards then reached > f.tail else has_events_after(p_bucket, reached) end;
    complete_since := f.complete_since;
    return next;
end $$;

-- Deletes up to p_limit of the oldest events that were numbered before a time, but none of the newest p_kept, and
-- returns their number. The rows that stop_feed has left are deleted in any case.
create or replace function drop_oldest_events(p_bucket uuid, p_before timestamptz, p_kept integer, p_limit integer)
returns integer language plpgsql as $$
declare
    f feed;
    last_dropped feed_event;
    dropped record;
begin
    select * into f from feed where bucket_id = p_bucket for update;
    select * into last_dropped from feed_event e where e.bucket_id = p_bucket and e.position = (
        select coalesce(
            min(o.position) filter (where o.position > f.tail and (
                o.position > f.head - p_kept or o.numbered between p_before and now() + feed_retention())) - 1,
            max(o.position))
        from (select * from feed_event a where a.bucket_id = p_bucket order by a.position limit p_limit) as o);
    if not found then
        return 0;
    end if;
    with gone as (
        delete from feed_event e where e.bucket_id = p_bucket and e.position <= last_dropped.position returning event)
    select count(*)::integer as events, sum(event_size(event))::bigint as bytes, max((event).occurred) as newest
    into dropped from gone;
    update feed set
        tail = last_dropped.position, tail_numbered = last_dropped.numbered,
        complete_since = least(greatest(complete_since, dropped.newest), clock_timestamp())
    where bucket_id = p_bucket and tail < last_dropped.position;
    perform note_history(p_bucket, false, 0, -dropped.bytes);
    return dropped.events;
end $$;

-- Deletes events before their retention ends, if they are older than p_before (null: any). The newest ones stay, so
-- that a reader that keeps up never loses its cursor.
create or replace function shorten_feed(p_bucket uuid, p_before timestamptz, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    return drop_oldest_events(p_bucket, least(p_before, now() - interval '1 minute'), 1000, p_limit);
end $$;

-- The notifications of a deleted bucket are sent for as long as it has events.
create or replace function is_feed_unused(p_bucket uuid) returns boolean language plpgsql stable as $$
begin
    return exists (
        select from bucket join feed using (bucket_id)
        where bucket_id = p_bucket and has_feed and coalesce(last_read < now() - feed_retention(), true)
            and (notifications is null or closed and not has_events_after(p_bucket, tail)));
end $$;

-- Switches an unused feed off, which ends all its cursors. Its row stays, so that positions only increase.
create or replace function stop_feed(p_bucket uuid) returns void language plpgsql as $$
begin
    perform lock_bucket_exclusively(p_bucket);
    perform from bucket where bucket_id = p_bucket for no key update;
    perform from feed where bucket_id = p_bucket for update;
    if is_feed_unused(p_bucket) then
        update feed set
            head = feed_end(p_bucket), tail = feed_end(p_bucket), tail_numbered = clock_timestamp(), last_read = null
        where bucket_id = p_bucket;
        delete from pending_event where bucket_id = p_bucket;
        update snapshot set feed_position = null where bucket_id = p_bucket and feed_position is not null;
        update bucket set has_feed = false where bucket_id = p_bucket;
    end if;
end $$;

create or replace function needs_upkeep(f feed) returns boolean language plpgsql stable as $$
begin
    return has_pending_events(f.bucket_id) or is_feed_unused(f.bucket_id) or coalesce((
        select e.position <= f.tail or not is_near(e.numbered, feed_retention()) from feed_event e
        where e.bucket_id = f.bucket_id order by e.position limit 1), false);
end $$;

-- One step of the upkeep. Returns whether another one should follow.
create or replace function maintain_feed(p_bucket uuid, p_limit integer) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    if is_feed_unused(p_bucket) then
        -- Writers wait for the end of this transaction.
        perform stop_feed(p_bucket);
        return true;
    end if;
    return greatest(
        number_events(p_bucket, p_limit), drop_oldest_events(p_bucket, now() - feed_retention(), 0, p_limit)) = p_limit;
end $$;
