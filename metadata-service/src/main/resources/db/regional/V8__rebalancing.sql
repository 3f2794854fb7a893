-- The current pass of the rebalancing, or the last one if all its ranges are finished.
create table rebalancing (
    only_row boolean primary key default true check (only_row),
    paused boolean not null default false,
    pass bigint not null default 0,
    -- A hash of the drives that were available at the start of the pass.
    drives_hash bigint,
    started timestamptz
);
insert into rebalancing default values;

-- The ranges of that pass: the blobs with after_id < blob_id <= last_id. The other columns are reported by workers.
create table rebalance_range (
    number integer primary key,
    after_id uuid not null,
    last_id uuid not null,
    finished boolean not null default false,
    waiting boolean not null default false,
    moved_bytes bigint not null default 0,
    -- Null until a worker has examined the range.
    remaining_bytes bigint,
    bytes_per_second bigint not null default 0,
    failed_blobs bigint not null default 0,
    reported timestamptz
);
