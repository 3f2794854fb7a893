-- A new round makes the audit of all ranges due. Its number only grows, so no clock decides what is verified.
alter table census add column audit_round bigint not null default 0;

-- The rounds in which the last audit of the range began, and the last one that was finished.
alter table census_range add column taken_round bigint not null default 0,
    add column verified_round bigint not null default 0;

-- Drives that may lack shards, and do not count until all ranges are verified in this round or a later one.
create table unverified_drive (
    -- The nil UUID stands for all drives.
    drive_id uuid primary key,
    audit_round bigint not null
);
