-- Backups that contain the objects (ADR 80).

alter table catalogue
    -- The store was started from a backup, and leaves the backups and the targets of the original alone.
    add column drill boolean not null default false,
    -- When the store was declared the successor of its original, in milliseconds. The later one owns the place.
    add column succession bigint not null default 0;

alter table backup
    -- Counts the backups with objects in the place. Null for a backup of the catalogue alone.
    add column generation bigint,
    -- Its blobs that could not be read from the drives, and those that have been damaged in the place since.
    add column uncopied_blobs bigint not null default 0,
    add column damaged_blobs bigint not null default 0,
    -- Until then, object lock at the place protects the backup and all packs that it needs.
    add column locked_until timestamptz;

-- What the last backup or check has found, although it has not failed.
alter table backup_status add column warning text;

-- The next three tables are the index of each place. Its files in the place are the original, so dumps leave it out.
create table backup_place (
    place_id integer generated always as identity primary key,
    address text not null unique,
    -- The last one that a backup was given.
    generation bigint not null default 0,
    -- That of the store which has written the index.
    succession bigint not null default 0,
    -- How many backups the last run has kept. Null if it deletes none.
    keep integer,
    -- Extents have moved, so no pack may be deleted before the index is written again.
    index_outdated boolean not null default false,
    -- Why the last read for a client or a repair has failed. Null if it has not.
    read_failure text
);

create table pack (
    place_id integer not null,
    pack_id uuid not null,
    -- It reveals what the drives would: the content of encrypted objects stays encrypted with their own keys.
    key bytea not null,
    -- Zero while the pack is being written.
    bytes integer not null default 0,
    -- The version of its file, which is empty without versioning. Null if there is no file.
    version text,
    -- When it was written or last read back.
    checked timestamptz not null default now(),
    locked_until timestamptz,
    primary key (place_id, pack_id)
);
create index pack_unwritten on pack (place_id) where bytes = 0;

-- Up to 4 MiB of a blob. The backups with since <= generation < until need it. The row stays as long as its pack.
create table packed_extent (
    blob_id uuid not null,
    pack_id uuid not null,
    since bigint not null,
    until bigint,
    place_id integer not null,
    number integer not null,
    position integer not null,
    length integer not null,
    damaged boolean not null default false,
    primary key (blob_id, number, place_id)
);
create index packed_extent_by_pack on packed_extent (pack_id);
create index packed_extent_damaged on packed_extent (place_id) where damaged;

-- A dead blob that a place may still have, with the hash of its bucket and key for a purge.
create table packed_object (
    blob_id uuid primary key,
    object_hash uuid not null,
    purged boolean not null default false
);
create index packed_object_by_hash on packed_object (object_hash);
