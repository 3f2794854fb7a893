-- Shards that were reported as corrupt or missing. An id has no meaning once the shard has left the placement.
alter table blob add column damaged_shards uuid[];

create table census (
    only_row boolean primary key default true check (only_row),
    -- The drives that a worker has reported as lost, and that have not returned.
    lost_drives uuid[] not null default '{}',
    -- Since when blobs have needed repairs without interruption, and the highest number of them in that time.
    repair_started timestamptz,
    most_repairs bigint not null default 0
);
insert into census default values;

-- The states of the drives with which ranges were counted, as messages CensusDrives of census.proto.
create table census_topology (
    topology uuid primary key,
    drives bytea not null,
    created timestamptz not null default now()
);

-- The last count of the blobs with after_id < blob_id <= last_id. Together, the ranges cover all ids.
create table census_range (
    after_id uuid primary key,
    last_id uuid not null,
    -- Every blob of the range is either in the count or in changed_blob. Otherwise new blobs may arrive unnoticed.
    settled boolean not null default false,
    -- The rows of blob in any state. Null if their number is unknown.
    row_count integer,
    topology uuid,
    counted timestamptz not null default 'epoch',
    -- The histogram. BlobTally packs the tolerance and the condition of a group into its key.
    group_keys integer[] not null default '{}',
    group_blobs bigint[] not null default '{}',
    group_bytes bigint[] not null default '{}',
    degraded boolean not null default false,
    -- Drives that were not readable, although these blobs have shards on them.
    needed_drives uuid[] not null default '{}',
    repairs integer not null default 0,
    -- The places that the requested repairs take in the window (RepairWindow).
    window_places integer not null default 0,
    -- The fewest spare shards of a blob whose repair is not requested yet.
    weakest_waiting integer,
    -- When a worker began to compare the range with the drives.
    audited timestamptz not null default now()
);
create index census_range_in_window on census_range (window_places) where window_places > 0;
create index census_range_waiting on census_range (weakest_waiting) where weakest_waiting is not null;
insert into census_range (after_id, last_id)
values ('00000000-0000-7000-8000-000000000000', 'ffffffff-ffff-7fff-bfff-ffffffffffff');

-- Blobs that were moved, repaired, damaged or committed late since their range was counted.
create table changed_blob (
    blob_id uuid not null,
    -- The drives on which a repair has left a shard behind.
    abandoned_on uuid[]
);
create index changed_blob_by_id on changed_blob (blob_id);

-- How many shards repairs have left behind on a drive since its last sweep.
create table abandoned_shards (
    drive_id uuid primary key,
    shards bigint not null
);
