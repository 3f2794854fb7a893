-- The history of buckets, snapshots and branches. docs/adr/0030-history-of-buckets.md explains how they work together.

alter table object_version
    -- When the row got this state, by the catalogue's clock. Null in rows from before the history: `modified`.
    add column since timestamptz,
    -- The commit that brought the content, if the row was cloned by a restore, a branch or a change of its tags.
    add column origin uuid;

-- Rows that have left object_version. Each was a part of its bucket in [since, until), and still refers to its blobs.
-- New columns of object_version appear in `version` by themselves, provided that they have no default.
create table object_history (
    bucket_id uuid not null,
    since timestamptz not null,
    until timestamptz not null,
    -- After its retention: the time of a snapshot, a branch or a change that still needs the row.
    held_at timestamptz not null default '-infinity',
    key text collate "C" not null,
    version object_version not null
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05);
create index object_history_by_key on object_history (bucket_id, key, until, since);
create index object_history_by_age on object_history (bucket_id, held_at, until);

alter table bucket
    -- Null: the default of the installation.
    add column history_retention interval,
    -- No row is missing for this time and later ones.
    add column history_from timestamptz not null default now(),
    -- The time that cut_bucket returned last. All later changes have a later time.
    add column cut timestamptz not null default '-infinity',
    -- Of a branch: keys without a row of their own have the state that this bucket had at that time.
    add column base_id uuid,
    add column base_at timestamptz,
    -- Of a branch: the time of its state that was merged last.
    add column merged_at timestamptz,
    -- Of a branch or a staging bucket.
    add column expires timestamptz,
    -- A branch that was deleted with its objects.
    add column discarded boolean not null default false,
    -- The running change, and the time from which its staged rows are visible.
    add column change_id uuid,
    add column published timestamptz,
    -- The rows of the bucket alone do not tell its state, or writers have to note their keys.
    add column layered boolean not null generated always as (base_id is not null or change_id is not null) stored,
    -- When clients began to delete or overwrite unusually many objects.
    add column mass_deletion timestamptz;
create index bucket_by_base on bucket (base_id) where base_id is not null;
create index bucket_by_expiry on bucket (expires) where expires is not null;
create index bucket_with_mass_deletion on bucket (mass_deletion) where mass_deletion is not null;

-- A state of a bucket is a list of layers, each the rows of one bucket at one time. The first layer that has a row for
-- a key decides, also if that row is a delete marker. `modified` is set for staged rows and replaces theirs.
create type layer as (bucket_id uuid, at timestamptz, versioned boolean, modified timestamptz);

create table snapshot (
    bucket_id uuid not null,
    name text collate "C" not null,
    at timestamptz not null,
    locked_until timestamptz,
    expires timestamptz,
    primary key (bucket_id, name)
);
create index snapshot_by_expiry on snapshot (expires) where expires is not null;

create table snapshot_schedule (
    bucket_id uuid not null,
    every interval not null,
    keep interval not null,
    locked boolean not null,
    due timestamptz not null default now(),
    primary key (bucket_id, every)
);
create index snapshot_schedule_due on snapshot_schedule (due);

-- Restores, undeletions and merges. The new state of each key is staged as a row of object_version whose bucket_id is
-- the id of the change. Kinds and states are named as in the message BucketChange.
create table bucket_change (
    change_id uuid primary key default gen_random_uuid(),
    bucket_id uuid not null,
    kind text not null check (kind in ('RESTORE', 'UNDELETE', 'MERGE', 'EXTRACT')),
    state text not null check (state in ('PREPARING', 'APPLYING', 'DONE', 'CONFLICT')),
    prefix text not null,
    -- The keys that are still to be compared. from_key is null when there are none.
    from_key text collate "C",
    below_key text collate "C" not null,
    -- The time of the state of the bucket that is compared.
    cut timestamptz not null,
    -- The state that the keys get. Of an undeletion: the time after which they were deleted.
    source_id uuid not null,
    source_at timestamptz not null,
    overwrite boolean not null,
    retention_mode smallint,
    retain_until timestamptz,
    published timestamptz,
    -- The end of the pause in which clients have the bucket for themselves.
    paused_until timestamptz,
    added bigint not null default 0,
    replaced bigint not null default 0,
    deleted bigint not null default 0,
    bytes bigint not null default 0,
    conflicts text[] not null default '{}'
);
create index bucket_change_of_bucket on bucket_change (bucket_id, cut);
create index bucket_change_running on bucket_change (source_id) where state in ('PREPARING', 'APPLYING');

-- Keys that clients may have changed while a change was prepared. A key can occur several times.
create table written_key (
    change_id uuid not null,
    key text collate "C" not null
);
create index written_key_of_change on written_key (change_id);

-- Deleted branches and staging buckets, and changes with conflicts. Their rows are deleted in the background.
create table discarded_bucket (bucket_id uuid primary key);

alter table usage_delta
    add column history_bytes bigint not null default 0,
    add column snapshot_bytes bigint not null default 0,
    -- The time of the change, so that cut_bucket can be later even if the clock was set back.
    add column changed timestamptz,
    -- The number of objects that a client has deleted or overwritten.
    add column removed integer not null default 0;
alter table bucket_usage
    add column history_bytes bigint not null default 0,
    add column snapshot_bytes bigint not null default 0,
    add column changed timestamptz;

-- The objects that clients have deleted or overwritten, per minute.
create table removal_count (
    bucket_id uuid not null,
    minute timestamptz not null,
    first_change timestamptz not null,
    objects bigint not null,
    primary key (bucket_id, minute)
);
create index removal_count_by_age on removal_count (minute);
