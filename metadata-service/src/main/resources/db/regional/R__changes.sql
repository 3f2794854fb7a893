-- Changes: restores, undeletions, undos, merges and extracted archives. begin_change stores one, and each call of
-- advance_change executes a step of its phase. The functions follow in the order of the phases:
--
--   STAGING      Each key that is to change gets a staged row: a row of object_version whose bucket_id is the id of the
--                change. Writers note their keys meanwhile.
--   PUBLISHING   One short transaction makes the staged rows the first layer of the bucket. Readers notice only this.
--   APPLYING     Each staged row replaces the row of its key, with the time of the publication. A writer does the same
--                for its key before it changes it.
--   DISCARDING   Follows a conflict or a refusal in the first two phases. The bucket stays as it is.

-- Whether the caller of a change administers the history of the bucket. An archive is an ordinary upload.
create or replace function is_by_administrator(p_kind text, p_restrictions text[]) returns boolean
language sql immutable parallel safe
as $$ select p_kind <> 'EXTRACT' and 'NO_SILENT_REMOVALS' <> all (p_restrictions) $$;

-- Whether a change has to wait, because another one is running or an administrator is next.
create or replace function must_wait(r change_request) returns boolean language sql stable as $$
    select exists (
        select from bucket where bucket_id = r.bucket_id
            and (change_id is not null or reserved_until > now() and not is_by_administrator(r.kind, r.restrictions)))
$$;

-- Keeps writers from delaying the repair by an administrator: their running change is cancelled if that is still
-- possible, and they cannot begin another one. end_change limits the time of the reservation.
create or replace function reserve_bucket(r change_request) returns void language plpgsql as $$
declare
    running bucket_change;
begin
    select c.* into running from bucket b join bucket_change c using (change_id)
    where b.bucket_id = r.bucket_id and b.reserved_until is null and c.state in ('PREPARING', 'APPLYING')
        and not is_by_administrator(c.kind, c.restrictions)
    for update of c;
    if not found then
        return;
    end if;
    -- An invalid request cancels nothing.
    perform new_change(r);
    perform lock_bucket_exclusively(r.bucket_id);
    update bucket set reserved_until = 'infinity' where bucket_id = r.bucket_id;
    if running.state = 'PREPARING' and running.kind <> 'EXTRACT' then
        perform save_change(discard_change(running, 'CANCELLED'));
    end if;
end $$;

-- Returns the id of the new change, or null if it has to wait.
create or replace function begin_change(
    r change_request, p_retention_mode smallint, p_retain_until timestamptz,
    p_most_bytes bigint, p_most_objects bigint
) returns uuid
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    bucket_cut timestamptz;
    source_cut timestamptz;
    c bucket_change;
begin
    if must_wait(r) then
        perform reserve_bucket(r) where r.kind <> 'MERGE' and is_by_administrator(r.kind, r.restrictions);
        return null;
    end if;
    bucket_cut := cut_bucket(r.bucket_id);
    if must_wait(r) then
        return null;
    end if;
    source_cut := case when r.source_id = r.bucket_id then bucket_cut else cut_bucket(r.source_id) end;
    c := new_change(r);
    if r.kind = 'RESTORE' and r.source_id <> r.bucket_id and exists (
            select from list_layers(r.bucket_id, null, r.prefix, '', '', 1, 10000) l where l.key < c.below_key) then
        perform refuse('BUCKET_NOT_EMPTY', 'the target already has objects with this prefix: choose an empty bucket');
    end if;
    perform require_room_for_metadata(r.bucket_id), forget_changes(r.bucket_id);
    insert into bucket_change (
        change_id, bucket_id, kind, state, phase, prefix, from_key, below_key, cut,
        source_id, source_at, overwrite, restrictions, author, undo_by, undo_until,
        retention_mode, retain_until, most_bytes, most_objects)
    values (
        c.change_id, c.bucket_id, c.kind, 'PREPARING', 'STAGING', c.prefix, c.from_key, c.below_key, bucket_cut,
        c.source_id, least(c.source_at, source_cut), c.overwrite, c.restrictions, c.author, c.undo_by, c.undo_until,
        p_retention_mode, p_retain_until, p_most_bytes, p_most_objects);
    update bucket set change_id = c.change_id, reserved_until = null where bucket_id = r.bucket_id;
    return c.change_id;
end $$;

-- Checks a request, and returns its change without storing it. The caller sets the cut.
create or replace function new_change(r change_request) returns bucket_change
language plpgsql stable as $$
declare
    c bucket_change;
begin
    if (select count(*) from bucket where bucket_id in (r.bucket_id, r.source_id) and not closed)
            < (case when r.bucket_id = r.source_id then 1 else 2 end) then
        perform refuse('NO_SUCH_BUCKET');
    elsif r.kind = 'MERGE'
            and not exists (select from bucket where bucket_id = r.source_id and base_id = r.bucket_id) then
        perform refuse('INVALID_BUCKET_STATE', 'a branch can only be merged into the bucket from which it was created');
    end if;
    c.change_id := gen_random_uuid();
    c.bucket_id := r.bucket_id;
    c.kind := r.kind;
    c.prefix := r.prefix;
    c.from_key := r.prefix;
    c.below_key := case when r.single_key then r.prefix || chr(1) else after_prefix(r.prefix) end;
    c.source_id := r.source_id;
    c.source_at := case
        when r.kind not in ('UNDELETE', 'UNDO') or is_snapshot_name(r.source_at)
            then resolve_time(r.source_id, r.source_at)
        -- The time of an undeletion or an undo may be before the beginning of the history.
        else require_reliable_time(r.source_id, coalesce(r.source_at::timestamptz, '-infinity')) end;
    c.overwrite := r.overwrite;
    c.restrictions := r.restrictions;
    c.author := r.author;
    if r.kind = 'UNDO' then
        c := new_undo(c, r);
    end if;
    return c;
end $$;

create or replace function changed_objects(c bucket_change) returns bigint language sql immutable parallel safe
as $$ select c.added + c.replaced + c.deleted $$;

-- How far a change has reached. Even an empty merge has an effect, because the next one continues from it.
create or replace function reach_of(c bucket_change) returns text language sql immutable parallel safe as $$
    select case when c.published is null or changed_objects(c) = 0 and c.kind <> 'MERGE' then 'NOTHING'
        when c.prefix = '' and c.kind <> 'EXTRACT' then 'BUCKET' else 'PART' end
$$;

-- The number of its last changes of each reach that a bucket remembers without a gap.
create or replace function kept_changes() returns integer language sql immutable parallel safe as $$ select 20 $$;

-- Each reach is counted separately, so that the user of a folder cannot displace the changes of the whole bucket.
create or replace function last_changes(p_bucket uuid) returns setof bucket_change language sql stable as $$
    select (c).* from (
        select c, row_number() over (partition by reach_of(c) order by cut desc) as recency
        from bucket_change c where bucket_id = p_bucket) as ranked
    where recency <= kept_changes()
$$;

-- Makes room for another change. Of the earlier ones, only those merges stay from which a purge learns what has reached
-- a bucket: of each branch the last one, and the last one before each remembered merge of this bucket into its base.
create or replace function forget_changes(p_bucket uuid) returns void
language plpgsql as $$
declare
    passed_on timestamptz[] := array(
        select c.source_at from bucket b join bucket_change c on c.bucket_id = b.base_id
        where b.bucket_id = p_bucket and c.source_id = p_bucket and c.kind = 'MERGE'
            and (c.published is not null or c.state = 'PREPARING'));
begin
    delete from bucket_change where change_id = any (array(
        select change_id from bucket_change where bucket_id = p_bucket
        except
        select change_id from last_changes(p_bucket)
        except
        select change_id from (
            select change_id, source_id, published,
                lead(published) over (partition by source_id order by published) as next
            from bucket_change where bucket_id = p_bucket and kind = 'MERGE' and published is not null) as merged
        where (select base_id from bucket where bucket_id = source_id) = p_bucket
            and (next is null or exists (select from unnest(passed_on) as at where at >= published and at < next))));
end $$;

-- Executes the next step of a change, and returns whether there was one. A step takes about p_step; one that applies
-- rows holds the lock of the bucket alone, and is followed by a pause. Nothing happens during the pause, or if another
-- process is executing a step. Without p_may_publish the change stops when all its rows are staged.
create or replace function advance_change(
    p_change uuid, p_limit integer, p_step interval, p_reclaim_delay interval, p_may_publish boolean
) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    c bucket_change;
begin
    select * into c from bucket_change
    where change_id = p_change and state in ('PREPARING', 'APPLYING')
        and not coalesce(paused_until between clock_timestamp() and clock_timestamp() + p_step, false)
    for update skip locked;
    if not found then
        return false;
    end if;
    case c.phase
        when 'STAGING' then c := stage_change(c, p_limit);
        when 'PUBLISHING' then c := publish_change(c, p_limit, p_reclaim_delay, p_may_publish);
        when 'APPLYING' then c := apply_change(c, p_limit, p_step);
        when 'DISCARDING' then c := discard_change(c, 'CONFLICT');
    end case;
    perform save_change(c);
    return true;
end $$;

-- Stores the progress of a change. The caller has locked its row.
create or replace function save_change(c bucket_change) returns void
language plpgsql as $$
begin
    update bucket_change set
        state = c.state, phase = c.phase, from_key = c.from_key, published = c.published, paused_until = c.paused_until,
        added = c.added, replaced = c.replaced, deleted = c.deleted, bytes = c.bytes, conflicts = c.conflicts,
        more_bytes = c.more_bytes, more_objects = c.more_objects, metadata_bytes = c.metadata_bytes,
        refusal = c.refusal, refusal_reason = c.refusal_reason, skipped = c.skipped, skipped_keys = c.skipped_keys,
        removed = c.removed
    where change_id = c.change_id;
end $$;

create or replace function reported_conflicts() returns integer immutable parallel safe return 100;

create or replace function has_failed(c bucket_change) returns boolean language sql immutable parallel safe
as $$ select c.conflicts <> '{}' or c.refusal is not null $$;

-- Counts a conflict of an undo, which leaves the key as it is and continues.
create or replace function skip_key(c bucket_change, p_key text) returns bucket_change language plpgsql immutable as $$
begin
    c.skipped := c.skipped + 1;
    c.skipped_keys := (c.skipped_keys || p_key)[:reported_conflicts()];
    return c;
end $$;

-- The phase STAGING: stages the differences among the next keys.
create or replace function stage_change(c bucket_change, p_limit integer) returns bucket_change
language plpgsql as $$
declare
    versioning smallint;
    d record;
    staged object_version;
    page object_version[] := '{}';
    blobs uuid[] := '{}';
begin
    perform lock_bucket(c.bucket_id);
    versioning := (select b.versioning from bucket b where b.bucket_id = c.bucket_id);
    for d in select * from differences_of(c, p_limit) loop
        c.from_key := d.key;
        exit when d.kind is null or cardinality(blobs) >= 2 * p_limit;
        if d.encryption_refused then
            c.refusal_reason := 'ENCRYPTION_REFUSED';
            c.refusal := 'nothing was changed, because ' || case when (d.wanted).encryption is null
                then 'the bucket encrypts new objects, and some of these objects are not encrypted'
                else 'the bucket blocks keys of clients (SSE-C), and some of these objects are encrypted with one' end
                || '. A dry run lists them. Copy them from their branch or from BUCKET--at-POINT, which encrypts them'
                ' anew, or choose to keep their encryption';
            exit;
        elsif d.conflict and c.kind = 'UNDO' then
            c := skip_key(c, d.key);
            continue;
        elsif d.conflict then
            c.conflicts := (c.conflicts || d.key)[:reported_conflicts()];
            continue;
        end if;
        if d.kind = 'DELETED' then
            staged := without_versioning(delete_marker_of(c.change_id, d.key, gen_random_uuid(), c.author));
        else
            staged := without_versioning(clone_version(d.wanted, c.change_id));
            staged.author := c.author;
            staged.retention_mode := c.retention_mode;
            staged.retain_until := c.retain_until;
            blobs := blobs || blobs_of(staged);
        end if;
        staged.version_id := case when versioning = versioning_enabled() then staged.commit_id else null_version() end;
        staged.modified := c.cut;
        staged.since := c.cut;
        page := array_append(page, staged);
        c := count_difference(c, d.present, staged, 1);
    end loop;
    perform take_references(blobs);
    insert into object_version select * from unnest(page);
    c.phase := case when has_failed(c) then 'DISCARDING' when c.from_key is null then 'PUBLISHING' else 'STAGING' end;
    return c;
end $$;

-- Counts a staged row that replaces p_present, or with p_sign = -1 its removal.
create or replace function count_difference(
    c bucket_change, p_present object_version, p_staged object_version, p_sign integer
) returns bucket_change language plpgsql stable as $$
declare
    -- The objects that a branch inherits are not in its usage.
    counted boolean := is_object(p_present) and p_present.bucket_id = c.bucket_id;
begin
    c.added := c.added + p_sign * (is_object(p_staged) and not is_object(p_present))::integer;
    c.replaced := c.replaced + p_sign * (is_object(p_staged) and is_object(p_present))::integer;
    c.deleted := c.deleted + p_sign * p_staged.delete_marker::integer;
    -- A merge publishes the deletions of others, which even an administrator may not have seen.
    if is_object(p_present) and c.kind in ('RESTORE', 'UNDO', 'MERGE')
            and (not is_by_administrator(c.kind, c.restrictions) or c.kind = 'MERGE' and p_staged.delete_marker) then
        -- The repair of a mass deletion removes what was written since it began, which is no further loss.
        c.removed := greatest(0, c.removed + p_sign * (not exists (
            select from bucket b where bucket_id = c.bucket_id
                and can_undo_mass_deletion(b) and mass_deletion <= p_present.since))::integer);
    end if;
    c.bytes := c.bytes + p_sign * p_staged.size;
    c.metadata_bytes := c.metadata_bytes + p_sign * metadata_size(p_staged);
    c.more_objects := c.more_objects + p_sign * (is_object(p_staged)::integer - counted::integer);
    -- With versioning, the present version stays.
    c.more_bytes := c.more_bytes + p_sign * (p_staged.size
        - (case when counted and p_present.version_id = p_staged.version_id then p_present.size else 0 end));
    return c;
end $$;

-- Called when a purge has deleted a staged row, and before it deletes the row that this one was to replace. If an
-- earlier page has deleted that as well, the staged row is taken for an added one.
create or replace function uncount_staged_row(p_staged object_version) returns void
language plpgsql as $$
declare
    c bucket_change;
begin
    select * into c from bucket_change where change_id = p_staged.bucket_id for update;
    c := count_difference(c, version_in(layers_of(c.bucket_id, c.cut), p_staged.key), p_staged, -1);
    c.added := greatest(c.added, 0);
    c.replaced := greatest(c.replaced, 0);
    perform save_change(c);
end $$;

-- The phase PUBLISHING. Writers wait during its last step, so the steps before it check most of their keys.
create or replace function publish_change(
    c bucket_change, p_limit integer, p_reclaim_delay interval, p_may_publish boolean
) returns bucket_change language plpgsql as $$
declare
    visible_from timestamptz;
begin
    if exists (select from written_key where change_id = c.change_id offset p_limit) then
        perform lock_bucket(c.bucket_id);
        c := check_written_keys(c, 10 * p_limit, p_reclaim_delay);
    elsif p_may_publish then
        visible_from := cut_bucket(c.bucket_id);
        c := check_written_keys(c, null, p_reclaim_delay);
        c.refusal := case when c.conflicts = '{}' then exceeded_quota(c) end;
    end if;
    if has_failed(c) then
        c.phase := 'DISCARDING';
    elsif visible_from is not null then
        c.phase := 'APPLYING';
        c.state := 'APPLYING';
        c.published := visible_from;
        c.from_key := '';
        perform show_staged_rows(c);
    end if;
    return c;
end $$;

-- Takes up to p_limit keys (null: all) that clients have written since the change began. A restore keeps their new
-- state. An archive replaces it, as any later put would, and so does a merge that overwrites; in other merges it is a
-- conflict. An undo keeps the new state, and reports a conflict.
create or replace function check_written_keys(c bucket_change, p_limit integer, p_reclaim_delay interval)
returns bucket_change language plpgsql as $$
declare
    keys text[];
    before object_version[];
    after object_version[];
    staged object_version;
    gone object_version[] := '{}';
begin
    with deleted as (
        delete from written_key
        where ctid = any (array(select ctid from written_key where change_id = c.change_id limit p_limit))
        returning key)
    select array_agg(distinct key) filter (where exists (
        select from object_version o where o.bucket_id = c.change_id and o.key = deleted.key and o.latest offset 0))
    into keys from deleted;
    if keys is null or c.overwrite and c.kind in ('MERGE', 'EXTRACT') then
        return c;
    end if;
    before := versions_in(layers_of(c.bucket_id, c.cut), keys);
    after := versions_in(layers_of(c.bucket_id, 'infinity'), keys);
    for i in 1 .. cardinality(keys) loop
        -- A key that was written and deleted is as before, but an undo must keep that deletion too.
        continue when is_same_state(before[i], after[i]) and not (c.kind = 'UNDO' and exists (
            select from bucket b, edits_of(b, keys[i], c.cut, 'infinity', null) e
            where b.bucket_id = c.bucket_id and e.kind = 'WRITTEN'));
        if c.kind = 'MERGE' then
            c.conflicts := (c.conflicts || keys[i])[:reported_conflicts()];
            continue;
        elsif c.kind = 'UNDO' then
            c := skip_key(c, keys[i]);
        end if;
        delete from object_version where bucket_id = c.change_id and key = keys[i] and latest returning * into staged;
        gone := gone || staged;
        c := count_difference(c, before[i], staged, -1);
    end loop;
    perform release_versions(gone, p_reclaim_delay);
    return c;
end $$;

-- The message if the staged rows would take the bucket beyond a quota, otherwise null. A change that adds neither
-- content nor objects is accepted also in a full bucket.
create or replace function exceeded_quota(c bucket_change) returns text
language plpgsql stable as $$
declare
    free record;
    requested bigint := c.more_bytes + c.metadata_bytes;
begin
    if c.most_bytes is null and c.most_objects is null then
        return null;
    end if;
    select c.most_bytes - coalesce(sum(bytes + pending_bytes + snapshot_bytes + metadata_bytes), 0) as bytes,
        c.most_objects - coalesce(sum(objects), 0) as objects
    into free from usage_of(array[c.bucket_id], false);
    return 'nothing was changed, because the bucket or its tenant would exceed its quota of ' || case
        when (c.more_bytes > 0 or c.more_objects > 0) and requested > greatest(free.bytes, 0)
                and c.most_bytes is not null
            then format('bytes (requested with metadata: %s, free: %s)', requested, greatest(free.bytes, 0))
        when c.more_objects > 0 and c.more_objects > free.objects
            then format('objects (requested: %s, free: %s)', c.more_objects, greatest(free.objects, 0))
        end || ': ask an administrator for a larger quota, or delete objects or unrelated snapshots';
end $$;

-- Makes the staged rows the first layer of the bucket (layers_of), and records what follows from that.
create or replace function show_staged_rows(c bucket_change) returns void
language plpgsql as $$
declare
    -- For note_mass_deletion, an archive is as many puts as it has files.
    removed integer := case when c.kind = 'EXTRACT' then c.replaced else c.removed end;
begin
    update bucket set published = c.published where bucket_id = c.bucket_id;
    update bucket set merged_at = c.source_at where bucket_id = c.source_id and c.kind = 'MERGE';
    perform note_edits(
        c.bucket_id, c.author, c.published, p_written => (c.added + c.replaced)::integer,
        p_deleted => c.deleted::integer, p_removed => removed, p_removed_old => removed);
    if c.kind = 'EXTRACT' then
        update bucket set expires = now() where bucket_id = c.source_id;
    elsif c.kind in ('RESTORE', 'UNDO') then
        perform rewind_merges(c);
    end if;
end $$;

-- Whether a change decides which merges of a branch are in effect: such a merge, a restore of the whole bucket, or an
-- undo that rewind_merges has accepted.
create or replace function affects_merges(c bucket_change, p_branch uuid) returns boolean
language plpgsql stable as $$
begin
    return c.prefix = '' and c.below_key = after_prefix('') and case c.kind
        when 'MERGE' then c.source_id = p_branch
        when 'RESTORE' then c.source_id = c.bucket_id
        when 'UNDO' then p_branch = any (c.rewound_branches)
        else false end;
end $$;

-- The merge of a branch that was in effect at a time, according to the changes since p_from. If there is none, the id
-- is null, and source_at is the time to which restores and undos have led back.
create or replace function merge_in_effect(
    p_bucket uuid, p_branch uuid, p_from timestamptz, p_at timestamptz, p_skip_empty boolean
) returns bucket_change language plpgsql stable as $$
declare
    earlier bucket_change;
begin
    loop
        select * into earlier from bucket_change c
        where c.bucket_id = p_bucket and c.cut >= p_from and c.published <= p_at and affects_merges(c, p_branch)
            and not (p_skip_empty and c.kind = 'MERGE' and changed_objects(c) = 0)
        order by c.published desc limit 1;
        exit when not found or earlier.kind = 'MERGE';
        p_at := earlier.source_at;
    end loop;
    earlier.source_at := coalesce(earlier.source_at, p_at);
    return earlier;
end $$;

-- Called when a restore or an undo may take back the merges after its time. The next merge of each affected branch
-- then continues from the one that was in effect at that time, and so contains their changes again. A branch stays as
-- it is if that merge, or the state that it had then, is no longer known.
create or replace function rewind_merges(p_change bucket_change) returns void
language plpgsql as $$
declare
    target uuid := p_change.bucket_id;
    remembered_from timestamptz := coalesce(
        (select cut from bucket_change c where bucket_id = target and reach_of(c) = 'BUCKET'
        order by cut desc offset kept_changes() - 1 limit 1),
        '-infinity');
    undone bucket_change := undone_change(p_change);
    branch uuid;
    earlier bucket_change;
begin
    for branch in
        select distinct source_id from bucket_change
        where bucket_id = target and cut >= remembered_from and kind = 'MERGE' and published is not null order by 1
    loop
        -- An undo counts only if it leaves nothing of its change, and no later merge is in effect. Otherwise the next
        -- merge would repeat what has stayed, and so bring back objects that others have deleted since.
        if changed_objects(p_change) > 0 and changed_objects(p_change) = changed_objects(undone)
                and affects_merges(undone, branch)
                and (merge_in_effect(target, branch, remembered_from, undone.published, true)).change_id
                    is not distinct from (merge_in_effect(target, branch, remembered_from, 'infinity', true)).change_id
        then
            p_change.rewound_branches := p_change.rewound_branches || branch;
            update bucket_change set rewound_branches = p_change.rewound_branches where change_id = p_change.change_id;
        end if;
        continue when not affects_merges(p_change, branch);
        earlier := merge_in_effect(target, branch, remembered_from, p_change.source_at, false);
        -- The expiry must not delete rows of the time that is held from now on.
        perform lock_history(branch);
        update bucket set merged_at = case when earlier.kind = 'MERGE' then earlier.source_at end
        where bucket_id = branch and base_id = target and case when earlier.kind = 'MERGE'
            then earlier.source_at >= history_from else least(earlier.source_at, remembered_from) <= base_at end;
        perform start_hold_search(branch) where found;
    end loop;
end $$;

-- The phase APPLYING: moves the next staged rows into the bucket, for about p_step.
create or replace function apply_change(c bucket_change, p_limit integer, p_step interval) returns bucket_change
language plpgsql as $$
declare
    b bucket;
    deadline timestamptz;
    keys text[];
    staged_key text;
    repaired boolean;
begin
    -- The first step of a large repair ends the report of a mass deletion at once. Writers do not wait for the check.
    select is_mass_deletion_undone(k) into repaired from bucket k
    where k.bucket_id = c.bucket_id and c.from_key = '' and c.added + c.replaced > k.mass_deletion_objects / 10;
    perform lock_bucket_exclusively(c.bucket_id);
    perform clear_mass_deletion(c.bucket_id) where repaired;
    deadline := clock_timestamp() + p_step;
    select * into b from bucket where bucket_id = c.bucket_id;
    keys := array(
        select key from object_version where bucket_id = c.change_id and latest and key >= c.from_key
        order by key limit p_limit);
    -- The rows that this step applies count in the bucket from now on.
    c := reserve_staged_rows(c, keys[1], keys[cardinality(keys)], -1);
    if b.versioning = versioning_off() then
        perform apply_ordinary_rows(b, keys);
    end if;
    c.from_key := coalesce(keys[cardinality(keys)], c.from_key);
    for staged_key in
        select key from object_version
        where bucket_id = c.change_id and latest and key between keys[1] and c.from_key order by key
    loop
        perform apply_staged_row(b, staged_key);
        if clock_timestamp() > deadline then
            c.from_key := staged_key;
            c := reserve_staged_rows(c, staged_key, keys[cardinality(keys)], 1);
            exit;
        end if;
    end loop;
    c.paused_until := clock_timestamp() + p_step / 2;
    if not exists (select from object_version where bucket_id = c.change_id and latest and key >= c.from_key) then
        c := end_change(c, 'DONE');
    end if;
    return c;
end $$;

-- Adds the staged rows with keys in a range to what a change reserves, or with p_sign = -1 subtracts them.
create or replace function reserve_staged_rows(c bucket_change, p_first text, p_last text, p_sign integer)
returns bucket_change language plpgsql stable as $$
begin
    select c.more_bytes + p_sign * coalesce(sum(o.size), 0),
        c.more_objects + p_sign * count(*) filter (where not o.delete_marker),
        c.metadata_bytes + p_sign * coalesce(sum(metadata_size(o)), 0)
    into c.more_bytes, c.more_objects, c.metadata_bytes
    from object_version o where o.bucket_id = c.change_id and o.latest and o.key between p_first and p_last;
    return c;
end $$;

-- Replaces the row of a key by its staged row, if it has one. No reader sees a difference.
create or replace function apply_staged_row(p_bucket bucket, p_key text) returns void
language plpgsql as $$
declare
    staged object_version;
    present object_version;
    versioning smallint;
begin
    delete from object_version where bucket_id = p_bucket.change_id and key = p_key and latest returning * into staged;
    if not found then
        return;
    end if;
    select * into present from object_version where bucket_id = p_bucket.bucket_id and key = p_key and latest;
    if staged.delete_marker and p_bucket.versioning = versioning_off() and p_bucket.base_id is null then
        delete from object_version where bucket_id = p_bucket.bucket_id and key = p_key and latest;
        if found then
            present.removed_by := staged.author;
            perform add_deletion_event(present, cause_of_staged_rows(p_bucket), p_bucket.published)
            where p_bucket.has_feed;
            perform add_to_history(present, p_bucket.published),
                note_usage(
                    p_bucket.bucket_id, p_objects => -1, p_versions => -1, p_bytes => -present.size,
                    p_metadata_bytes => -metadata_size(present));
        end if;
        return;
    end if;
    if staged.part_count > 0 then
        -- A copy reads the parts under the locks of the blobs.
        perform from blob where blob_id = any (blobs_of(staged)) order by blob_id for update;
        update version_part set bucket_id = p_bucket.bucket_id
        where bucket_id = p_bucket.change_id and commit_id = staged.commit_id;
    end if;
    -- Readers have seen the id of the version, so it stays also if versioning was suspended since.
    versioning := case when staged.version_id <> null_version() then versioning_enabled() else p_bucket.versioning end;
    staged.bucket_id := p_bucket.bucket_id;
    staged.version_id := null;
    staged.since := p_bucket.published;
    perform place_version(versioning, present, staged, '{}', '{}', null);
end $$;

-- Like apply_staged_row for many keys, if they are new objects of one blob in a bucket without versioning, or replace
-- such objects. The other keys stay as they are.
create or replace function apply_ordinary_rows(p_bucket bucket, p_keys text[]) returns void
language plpgsql as $$
declare
    staged object_version[];
    v object_version;
    moved object_version[] := '{}';
    cause text := cause_of_staged_rows(p_bucket);
begin
    with deleted as (
        delete from object_version s
        where s.bucket_id = p_bucket.change_id and s.latest and s.key = any (p_keys) and s.blob_id is not null
            and not exists (
                select from object_version o
                where o.bucket_id = p_bucket.bucket_id and o.key = s.key and o.latest
                    and (o.copied or o.size = 0 or is_held(o, false))
                offset 0)
        returning s::object_version as version)
    select array_agg(version) into staged from deleted;
    if staged is null then
        return;
    end if;
    perform remove_ordinary_rows(
        p_bucket.bucket_id, array(select key from unnest(staged)), p_bucket.published, staged[1].author);
    foreach v in array staged loop
        v.bucket_id := p_bucket.bucket_id;
        v.since := p_bucket.published;
        v.modified := date_trunc('milliseconds', p_bucket.published);
        moved := array_append(moved, v);
    end loop;
    insert into object_version select * from unnest(moved);
    if p_bucket.has_feed then
        perform add_events(p_bucket.bucket_id, array(
            select new_event('COPY', cause, m, m, m.since, m.author) from unnest(moved) as m));
    end if;
    perform note_usage(
        p_bucket.bucket_id, p_objects => count(*), p_versions => count(*), p_bytes => sum(m.size)::bigint,
        p_metadata_bytes => sum(metadata_size(m))::bigint)
    from unnest(moved) as m;
end $$;

-- Moves the rows of these keys to the history, for apply_ordinary_rows.
create or replace function remove_ordinary_rows(p_bucket uuid, p_keys text[], p_until timestamptz, p_author text)
returns void language plpgsql as $$
declare
    last_held timestamptz := last_held_time(p_bucket, p_until);
    removal jsonb := jsonb_build_object('removed_by', p_author);
    total record;
begin
    for total in
        with gone as (
            delete from object_version o where o.bucket_id = p_bucket and o.latest and o.key = any (p_keys)
            returning o::object_version as version, o.key, o.size,
                last_held > '-infinity' and o.since <= last_held as held
        ), kept as (
            insert into object_history (bucket_id, since, until, held_at, key, version)
            select p_bucket, (version).since, p_until,
                case when held then last_held else '-infinity' end, key, jsonb_populate_record(version, removal)
            from gone
        )
        select held, count(*) as objects, sum(size)::bigint as bytes, sum(metadata_size(version))::bigint as metadata
        from gone group by held
    loop
        perform note_usage(
            p_bucket, p_objects => -total.objects, p_versions => -total.objects, p_bytes => -total.bytes,
            p_metadata_bytes => -total.metadata),
            note_history(p_bucket, total.held, total.bytes, total.metadata);
    end loop;
end $$;

-- Gives a key the row that readers see for it, so that the functions that change keys need not know layers. This
-- changes no answer, for any time. The caller holds the lock of the key.
create or replace function settle_key(p_bucket uuid, p_key text) returns void
language plpgsql as $$
declare
    b bucket;
    inherited object_version;
begin
    select * into b from bucket where bucket_id = p_bucket and layered;
    if b.published is not null then
        perform apply_staged_row(b, p_key);
    elsif b.change_id is not null then
        insert into written_key values (b.change_id, p_key);
    end if;
    if b.base_id is null
            or exists (select from object_version where bucket_id = p_bucket and key = p_key and latest) then
        return;
    end if;
    inherited := version_in(layers_of(b.base_id, b.base_at), p_key);
    if is_object(inherited) then
        inherited := without_versioning(clone_version(inherited, p_bucket));
        inherited.since := '-infinity';
        insert into object_version values (inherited.*);
        perform take_references(blobs_of(inherited)),
            note_usage(
                p_bucket, p_objects => 1, p_versions => 1, p_bytes => inherited.size,
                p_metadata_bytes => metadata_size(inherited));
    end if;
end $$;

-- The phase DISCARDING: leaves the staged rows to delete_discarded_rows. It is a step of its own, because a writer may
-- wait for the blobs that the failed step has locked.
create or replace function discard_change(c bucket_change, p_state text) returns bucket_change
language plpgsql as $$
begin
    perform lock_bucket_exclusively(c.bucket_id);
    insert into discarded_bucket values (c.change_id);
    return end_change(c, p_state);
end $$;

-- Frees the bucket for its next change. The caller holds its exclusive lock.
create or replace function end_change(c bucket_change, p_state text) returns bucket_change
language plpgsql as $$
begin
    update bucket set
        change_id = null, published = null,
        reserved_until = case when reserved_until is not null then now() + interval '5 minutes' end
    where bucket_id = c.bucket_id;
    c.phase := 'ENDED';
    c.state := p_state;
    return c;
end $$;

-- Ends a change that is not visible yet. Waits for its running step.
create or replace function cancel_change(p_bucket uuid, p_change uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    c bucket_change;
begin
    select * into c from bucket_change where change_id = p_change and bucket_id = p_bucket for update;
    if not found then
        perform refuse('NOT_FOUND', format('the bucket has no change with the id %s', p_change));
    elsif c.published is not null then
        perform refuse('INVALID_BUCKET_STATE', 'the change is visible already: undo it instead');
    elsif c.kind = 'EXTRACT' then
        perform refuse('INVALID_BUCKET_STATE', 'the extraction of an archive cannot be cancelled');
    elsif c.state = 'PREPARING' then
        perform save_change(discard_change(c, 'CANCELLED'));
    end if;
end $$;
