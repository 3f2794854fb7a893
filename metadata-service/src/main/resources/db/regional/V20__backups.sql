-- The backups of this catalogue whose shards are kept. A row is inserted before its backup reads the catalogue.
create table backup (
    number bigint generated always as identity primary key,
    name text not null unique,
    -- A folder, or the URL of a bucket without credentials.
    place text not null,
    started timestamptz not null default clock_timestamp(),
    -- Null until the backup is stored and checked.
    finished timestamptz,
    -- Whether the check has restored it. Without the space for that, it is only read.
    tested boolean not null default false,
    has_objects boolean not null default false,
    -- The backup refers to no blob with a higher id.
    newest_blob uuid not null default 'ffffffff-ffff-ffff-ffff-ffffffffffff',
    -- The drives that it refers to, and the number of shards that each of its blobs can lose.
    drives uuid[] not null default '{}',
    spare_shards integer not null default 0,
    -- Drives that are not in service now, and drives of which a repair has replaced shards.
    missing_drives uuid[] not null default '{}',
    repaired_drives uuid[] not null default '{}',
    -- Why shards were deleted although the backup refers to them.
    losses text[] not null default '{}' check (losses <@ array['PURGE', 'SPACE', 'RESTORE'])
);

-- The last attempt to create a backup, and the schedule.
create table backup_status (
    only_row boolean primary key default true check (only_row),
    -- Null if no instance has a schedule.
    every interval,
    -- Both are null if the last attempt has succeeded.
    failed timestamptz,
    failure text
);
insert into backup_status default values;

-- Dead blobs that have no reclaim task yet, because a backup refers to them.
create table kept_blob (
    blob_id uuid primary key,
    -- The id under which the backups know the shards. It differs for shards that were moved.
    known_as uuid not null,
    -- The newest of these backups.
    backup bigint not null,
    -- Identifies the bucket and the key of the last version with this content, for a purge.
    object_hash uuid
);
create index kept_blob_by_backup on kept_blob (backup);
create index kept_blob_by_object on kept_blob (object_hash) where object_hash is not null;
