-- The change feeds of buckets. docs/adr/0053-the-change-feed.md explains how they work.

-- Transactions use these tables in different orders, so the migration waits for none of them while it holds another.
do $$
begin
    for attempt in 1 .. 600 loop
        begin
            lock table bucket;
            lock table snapshot, catalogue, event nowait;
            return;
        exception when lock_not_available or deadlock_detected then
            perform pg_sleep(0.05);
        end;
    end loop;
end $$;

-- Type and cause are named as in FeedEvent. The current version is what a listing shows for the key after the event.
create type object_event as (
    type text,
    cause text,
    key text collate "C",
    version_id uuid,
    size bigint,
    etag text,
    current_version_id uuid,
    current_size bigint,
    current_etag text,
    occurred timestamptz,
    author text
);

-- Writers add their events here. The ids increase in the order of the writes of a key, but not in that of all commits.
create table pending_event (
    bucket_id uuid not null,
    event_id bigint generated always as identity,
    event object_event not null,
    primary key (bucket_id, event_id)
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000, vacuum_truncate = false);

-- Committed events move here. The positions of a bucket have no gaps, and become visible in their order.
create table feed_event (
    bucket_id uuid not null,
    position bigint not null,
    numbered timestamptz not null,
    event object_event not null,
    primary key (bucket_id, position)
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05);

-- A feed that is on, or has been. It has the events after the position `tail`, up to `head`.
create table feed (
    bucket_id uuid primary key,
    tail bigint not null default 0,
    head bigint not null default 0,
    tail_numbered timestamptz not null default clock_timestamp(),
    -- No event after this time is missing.
    complete_since timestamptz not null default clock_timestamp(),
    -- Up to an hour old. Null if the feed has had no reader since it was switched on.
    last_read timestamptz,
    check (tail <= head)
) with (fillfactor = 50);

alter table bucket add column has_feed boolean not null default false;

-- The position of the last event before the snapshot; null if the feed was off.
alter table snapshot add column feed_position bigint;

-- A part of every cursor. It changes when the catalogue is restored.
alter table catalogue add column cursor_salt bigint not null default 0;

update bucket set has_feed = true where notifications is not null;
insert into feed (bucket_id) select bucket_id from bucket where has_feed;

-- The notifications that are still to be sent become the first events. The rule also takes those that the functions of
-- the earlier release add until they are replaced.
create rule move_to_feed as on insert to event do instead
insert into pending_event (bucket_id, event)
select new.bucket_id, (
    case split_part(new.type, ':', 2)
        when 'CompleteMultipartUpload' then 'COMPLETE_UPLOAD'
        when 'DeleteMarkerCreated' then 'DELETE_MARKER'
        else upper(split_part(new.type, ':', 2)) end,
    'REQUEST', new.key, new.version_id, new.size, new.etag,
    case when new.type like 'ObjectCreated:%' then new.version_id end,
    case when new.type like 'ObjectCreated:%' then new.size end,
    case when new.type like 'ObjectCreated:%' then new.etag end,
    new.occurred, null)::object_event
where (select has_feed from bucket where bucket_id = new.bucket_id);

insert into event (bucket_id, type, key, version_id, size, etag, occurred)
select bucket_id, type, key, version_id, size, etag, occurred from event order by event_id;
truncate event;
