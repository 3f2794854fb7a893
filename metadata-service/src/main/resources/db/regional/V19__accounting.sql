-- Everything that a bucket keeps counts at once. R__accounting.sql has the rules.

alter table usage_delta
    add column metadata_bytes bigint not null default 0,
    add column history_metadata_bytes bigint not null default 0;
alter table bucket_usage
    add column metadata_bytes bigint not null default 0,
    add column history_metadata_bytes bigint not null default 0;

-- Of the staged rows.
alter table bucket_change add column metadata_bytes bigint not null default 0;

alter table bucket
    -- Of a staging bucket: the bucket for which it counts.
    add column target_id uuid,
    -- Copies of the limits of the tenant; null if there is none.
    add column max_history interval,
    add column max_lock interval,
    -- The metadata alone exceeds the quota of the bucket or of its tenant.
    add column metadata_over_quota boolean not null default false;
create index bucket_by_target on bucket (target_id) where target_id is not null;

drop index bucket_by_base;
create index bucket_by_base on bucket (base_id, base_at) where base_id is not null;
create index snapshot_by_time on snapshot (bucket_id, at);

-- object_history.held_at is now set when a row enters the history. If a time in the past is held later, the background
-- searches the history of the bucket for its rows. This is the last row that it has seen.
create table hold_search (
    bucket_id uuid primary key,
    key text collate "C" not null default '',
    until timestamptz not null default '-infinity'
);
insert into hold_search (bucket_id)
select bucket_id from snapshot
union select unnest(array[bucket_id, base_id]) from bucket where base_id is not null;
