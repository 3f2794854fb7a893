-- How far a target has received the change feed of a bucket. R__events.sql derives the rows from bucket.notifications.
create table subscription (
    bucket_id uuid not null,
    -- The name of its setting, such as kafka/orders.
    target text collate "C" not null,
    -- The last event that was accepted, refused, or matched by no rule.
    position bigint not null,
    -- Added to positions, which begin at 1 again if a bucket is deleted and created.
    sequencer_base bigint not null default extract(epoch from now()) * 1000000,
    -- The end of the lease, or the time of the next attempt.
    due timestamptz not null default now(),
    lease uuid,
    -- The failed attempts to send the next event, and the reason of the last one.
    failures integer not null default 0,
    problem text not null default '',
    -- The events that left the feed before they were sent.
    expired bigint not null default 0,
    primary key (bucket_id, target)
) with (fillfactor = 50);

-- The events that a target has refused, for as long as the feed has them.
create table refused_event (
    bucket_id uuid not null,
    target text collate "C" not null,
    position bigint not null,
    reason text not null,
    resend boolean not null default false,
    primary key (bucket_id, target, position)
);
create index refused_event_resend on refused_event (bucket_id, target, position) where resend;
