-- Notifications: each target of a bucket has a position in its change feed, which one gateway at a time advances.
-- A row of `subscription` is locked before its refused events.

-- The targets in a notification configuration as gateways write it. NotificationRule.target has the same rule.
create or replace function targets_of(p_notifications text) returns text[] language sql immutable as $$
    select array(
        select distinct case
            when arn[1] ~ '(^arn:minio:.*:(kafka|nats|amqp)|:webhook)$'
                then split_part(arn[1], ':', -1) || '/' || split_part(arn[1], ':', -2)
            else 'webhook/' || split_part(arn[1], ':', -1) end
        from regexp_matches(p_notifications, '<(?:Queue|Topic|CloudFunction)>([^<]*)<', 'g') as arn)
$$;

-- A new target receives the events from now on, and one that stays keeps its position.
create or replace function update_subscriptions() returns trigger language plpgsql as $$
declare
    targets constant text[] := targets_of(new.notifications);
begin
    delete from subscription where bucket_id = new.bucket_id and target <> all (targets);
    insert into subscription (bucket_id, target, position)
    select new.bucket_id, target,
        (select coalesce(feed_end(new.bucket_id), (select head from feed where bucket_id = new.bucket_id), 0))
    from unnest(targets) as target on conflict do nothing;
    return null;
end $$;

create or replace trigger update_subscriptions after insert or update of notifications on bucket
for each row execute function update_subscriptions();

create or replace function has_events_to_resend(p_bucket uuid, p_target text) returns boolean
language plpgsql stable as $$
begin
    return exists (
        select from refused_event r where bucket_id = p_bucket and target = p_target and resend
            and r.position > (select tail from feed where bucket_id = p_bucket));
end $$;

-- Leases the subscription that has waited longest with events to send. A target has only a few leases at a time, so one
-- that does not answer cannot occupy a gateway. A time too far in the future is from a clock that was wrong.
create or replace function lease_subscription(p_lease interval) returns setof subscription
language plpgsql set plan_cache_mode = force_generic_plan set jit = off as $$
declare
    leases_per_target constant integer := 4;
    latest constant timestamptz := now() + 2 * p_lease;
    busy constant text[] := array(
        select target from subscription where lease is not null and due between now() and latest
        group by target having count(*) >= leases_per_target);
    chosen record;
begin
    if is_drill() then
        return;
    end if;
    select s.bucket_id, s.target, f.tail into chosen from subscription s join feed f using (bucket_id)
    where (s.due <= now() or s.due > latest) and s.target <> all (busy)
        and (f.head > s.position or has_pending_events(s.bucket_id) or has_events_to_resend(s.bucket_id, s.target))
    order by s.due limit 1 for update of s skip locked;
    return query
    update subscription s set
        lease = gen_random_uuid(), due = now() + p_lease,
        expired = s.expired + greatest(chosen.tail - s.position, 0), position = greatest(chosen.tail, s.position)
    where s.bucket_id = chosen.bucket_id and s.target = chosen.target returning s.*;
end $$;

-- Ends a lease, unless another gateway has taken it over. p_settled has the first events of the delivery, and
-- p_refusals an empty text or the reason for each. p_problem says why the next one could not be sent, or is empty.
create or replace function report_delivery(
    p_bucket uuid, p_target text, p_lease uuid, p_settled bigint[], p_refusals text[], p_problem text
) returns void language plpgsql as $$
declare
    longest_pause constant interval := interval '30 seconds';
    s subscription;
begin
    select * into s from subscription where bucket_id = p_bucket and target = p_target and lease = p_lease for update;
    if not found then
        return;
    end if;
    s.failures := case when p_problem = '' then 0 when cardinality(p_settled) > 0 then 1 else s.failures + 1 end;
    update subscription set
        lease = null, failures = s.failures, problem = p_problem,
        due = now() + case
            when s.failures > 0 then least(longest_pause, interval '1 second' * (1 << least(s.failures - 1, 10)))
            -- A target that has caught up lets some events collect, so that they are numbered together.
            when p_settled[cardinality(p_settled)] = (select head from feed where bucket_id = p_bucket) then '100 ms'
            else '0' end,
        expired = s.expired + greatest(p_settled[1] - s.position - 1, 0),
        position = greatest(s.position, p_settled[cardinality(p_settled)])
    where bucket_id = p_bucket and target = p_target;
    delete from refused_event r where bucket_id = p_bucket and target = p_target and r.position = any (p_settled);
    insert into refused_event (bucket_id, target, position, reason)
    select p_bucket, p_target, settled, reason from unnest(p_settled, p_refusals) as u (settled, reason)
    where reason <> '';
end $$;

-- When the oldest event after a position occurred; null if there is none.
create or replace function waiting_since(p_bucket uuid, p_position bigint) returns timestamptz
language plpgsql stable as $$
begin
    return coalesce(
        (select (event).occurred from feed_event e where bucket_id = p_bucket and e.position > p_position
            order by e.position limit 1),
        (select (event).occurred from pending_event where bucket_id = p_bucket order by event_id
            offset greatest(p_position - (select head from feed where bucket_id = p_bucket), 0) limit 1));
end $$;

-- Deletes up to p_limit refusals whose event or subscription is gone, and returns their number.
create or replace function forget_refusals(p_limit integer) returns integer language plpgsql as $$
declare
    forgotten integer;
begin
    delete from subscription s where not exists (select from bucket b where b.bucket_id = s.bucket_id);
    -- A loose index scan (https://wiki.postgresql.org/wiki/Loose_indexscan), which does not read the rows that stay.
    with recursive refusing as (
        (select bucket_id, target from refused_event order by 1, 2 limit 1)
        union all
        select following.* from refusing o, lateral (
            select bucket_id, target from refused_event r where (r.bucket_id, r.target) > (o.bucket_id, o.target)
            order by 1, 2 limit 1) as following)
    delete from refused_event where ctid = any (array(
        select gone.ctid
        from refusing o left join (subscription join feed using (bucket_id)) as f using (bucket_id, target), lateral (
            select ctid from refused_event r
            where r.bucket_id = o.bucket_id and r.target = o.target and r.position <= coalesce(f.tail, 1::bigint << 62)
            order by r.position limit p_limit) as gone
        limit p_limit));
    get diagnostics forgotten = row_count;
    return forgotten;
end $$;
