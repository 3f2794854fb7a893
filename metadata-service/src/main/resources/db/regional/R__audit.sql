-- The audit compares the ranges of the census with the drives (ADR 37).

create or replace function all_drives() returns uuid language sql immutable
as $$ select '00000000-0000-0000-0000-000000000000'::uuid $$;

create or replace function begin_audit_round() returns bigint language sql
as $$ update census set audit_round = audit_round + 1 returning audit_round $$;

create or replace function unverified_drives() returns setof unverified_drive language sql stable
as $$ select * from unverified_drive where audit_round > (select min(verified_round) from census_range) $$;

create or replace function require_audit_of(p_drive uuid) returns void language sql as $$
    insert into unverified_drive (drive_id, audit_round) values (p_drive, begin_audit_round())
    on conflict (drive_id) do update set audit_round = excluded.audit_round
$$;

-- A drive that was away during its required round gets the round 0, and needs another one when it returns. To wait for
-- it instead would keep the round open for ever if the drive is dead.
create or replace function postpone_audit_of(p_absent uuid[]) returns void language sql as $$
    insert into unverified_drive (drive_id, audit_round)
    select id, 0 from unnest(p_absent) as id
    where exists (select from unverified_drives() where drive_id in (id, all_drives()))
    order by id
    on conflict (drive_id) do update set audit_round = 0
$$;

create or replace function postponed_audits(p_present uuid[]) returns setof unverified_drive language sql stable
as $$ select * from unverified_drive where audit_round = 0 and drive_id = any (p_present) $$;

-- Deletions are halted after every kind of restore. The catalogue may then refer to shards that were deleted since.
create or replace function require_audit_after_restore() returns trigger language plpgsql as $$
begin
    perform require_audit_of(all_drives());
    -- A sweep must count the unknown shards again before it deletes any.
    delete from drive_sweep;
    return null;
end $$;

create or replace trigger require_audit_after_restore after update of halted_at on catalogue
for each row when (new.halted_at is not null) execute function require_audit_after_restore();

-- Takes a range that the present round lacks, or one that has waited for p_interval. A round begins with the newest
-- blobs, because a drive with outdated content lacks those. An unfinished range is handed out again after a minute.
create or replace function take_audit_range(p_interval interval) returns setof census_range language sql as $$
    update census_range set audited = now(), taken_round = (select audit_round from census)
    where after_id = (
        select after_id from census_range r, census
        where audited not between now() - p_interval and clock_timestamp()
            or verified_round < audit_round and (taken_round < audit_round or audited < now() - interval '1 minute')
        order by verified_round < audit_round desc, (not settled and taken_round < audit_round) desc, taken_round,
            case when taken_round < audit_round then after_id end desc, audited
        limit 1 for update of r skip locked)
    returning *
$$;
