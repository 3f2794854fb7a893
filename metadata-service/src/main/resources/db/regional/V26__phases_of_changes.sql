-- A change stores its phase, and is requested with one record.

-- `state` is what clients see, and `phase` is what the next step does.
alter table bucket_change add column phase text not null default 'STAGING';
update bucket_change set phase = case
    when state = 'APPLYING' then 'APPLYING'
    when state <> 'PREPARING' then 'ENDED'
    when conflicts <> '{}' or refusal is not null then 'DISCARDING'
    when from_key is null then 'PUBLISHING'
    else 'STAGING' end;

-- This also rolls back a step of the earlier release that has waited for this migration and would leave a wrong phase.
alter table bucket_change add constraint bucket_change_phase_check check (case phase
    when 'STAGING' then state = 'PREPARING' and conflicts = '{}' and refusal is null and from_key is not null
    when 'PUBLISHING' then state = 'PREPARING' and conflicts = '{}' and refusal is null and from_key is null
    when 'DISCARDING' then state = 'PREPARING' and (conflicts <> '{}' or refusal is not null)
    when 'APPLYING' then state = 'APPLYING'
    when 'ENDED' then state in ('DONE', 'CONFLICT', 'CANCELLED')
    else false end);

-- Running changes pause until R__changes.sql, later in the same upgrade, defines the function that knows phases.
do $$
begin
    if to_regprocedure('advance_change(uuid, integer, interval, interval, boolean)') is not null then
        create or replace function advance_change(
            p_change uuid, p_limit integer, p_step interval, p_reclaim_delay interval,
            p_may_publish boolean default true
        ) returns boolean return false;
    end if;
end $$;

-- The Java record ChangeRequest. bucket_at and source_at are points in time, as resolve_time takes them.
create type change_request as (
    kind text,
    bucket_id uuid,
    -- Only of a dry run: the state of the bucket that is compared.
    bucket_at text,
    source_id uuid,
    -- The state that the keys get. Of an undeletion: the time after which they were deleted.
    source_at text,
    prefix text,
    single_key boolean,
    overwrite boolean,
    restrictions text[]
);
