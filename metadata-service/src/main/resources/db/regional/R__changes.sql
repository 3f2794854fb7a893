-- Restores, undeletions and merges. A change has three steps, and only the second one is visible:
--
-- 1. It is prepared in pages: each key that is to change gets a staged row. Writers note their keys meanwhile.
-- 2. One short transaction publishes it: from then on the staged rows are the first layer of the bucket.
-- 3. It is applied in pages: each staged row replaces the row of its key, with the time of the second step. A writer
--    does the same for its key before it changes it.

-- A change as it would begin now, for start_change and for dry runs. p_at is the state that a restore returns to, or
-- the time after which the objects of an undeletion were deleted.
create or replace function describe_change(
    p_kind text, p_bucket uuid, p_source uuid, p_at text, p_prefix text, p_single_key boolean, p_overwrite boolean
) returns bucket_change
language plpgsql stable as $$
declare
    c bucket_change;
begin
    if (select count(*) from bucket where bucket_id in (p_bucket, p_source) and not closed)
            < (case when p_bucket = p_source then 1 else 2 end) then
        perform refuse('NO_SUCH_BUCKET');
    elsif p_kind = 'MERGE' and not exists (select from bucket where bucket_id = p_source and base_id = p_bucket) then
        perform refuse('INVALID_BUCKET_STATE', 'a branch can only be merged into the bucket from which it was created');
    end if;
    c.change_id := gen_random_uuid();
    c.bucket_id := p_bucket;
    c.kind := p_kind;
    c.state := 'PREPARING';
    c.prefix := p_prefix;
    c.from_key := p_prefix;
    c.below_key := case when p_single_key then p_prefix || chr(1) else after_prefix(p_prefix) end;
    c.cut := 'infinity';
    c.source_id := p_source;
    c.source_at := case
        when p_kind <> 'UNDELETE' then resolve_time(p_source, p_at)
        when p_at collate "C" >= 'a' then resolve_time(p_source, p_at)
        else require_reliable_time(p_source, coalesce(p_at::timestamptz, '-infinity')) end;
    c.overwrite := p_overwrite;
    return c;
end $$;

-- For a key whose null version is a delete marker: the object that the null version was before, if it has been one
-- marker after the other since then. Null if the null version was deleted by its id in between. A delete
-- marker if the history no longer tells.
create or replace function replaced_by_markers(p_bucket uuid, p_key text) returns object_version
language plpgsql stable as $$
declare
    replaced timestamptz := since_of(find_version(p_bucket, p_key, null_version()));
    former record;
begin
    for former in
        select since, until, version from object_history
        where bucket_id = p_bucket and key = p_key and (version).version_id = null_version() order by until desc
    loop
        exit when former.until <> replaced;
        if is_object(former.version) then
            return former.version;
        end if;
        replaced := former.since;
    end loop;
    return case when replaced <= (select history_from from bucket where bucket_id = p_bucket)
        then find_version(p_bucket, p_key, null_version()) end;
end $$;

-- The last object that a key had before it was deleted. The result is no object if the key was not deleted after
-- p_after, or if that object has expired or was purged: an older one never takes its place.
create or replace function last_deleted_version(p_bucket bucket, p_key text, p_after timestamptz) returns object_version
language plpgsql stable as $$
declare
    -- A deletion of all versions removes them in any order.
    most_versions constant integer := 1000;
    marker object_version := find_version(p_bucket.bucket_id, p_key, null);
    last object_version;
    former object_history;
    earlier object_version;
    hiding object_version;
begin
    if is_purge_marker(marker) then
        return null;
    elsif since_of(marker) > p_after then
        select * into last from object_version
        where bucket_id = p_bucket.bucket_id and key = p_key and not latest and not delete_marker
        order by ordinal desc limit 1;
    end if;
    if last.key is not null and (find_version(p_bucket.bucket_id, p_key, null_version())).delete_marker then
        -- While versioning is suspended, a delete marker replaces the object, which is then only in the history.
        earlier := replaced_by_markers(p_bucket.bucket_id, p_key);
        if earlier.ordinal > last.ordinal then
            last := earlier;
        end if;
    elsif last.key is null then
        select * into former from (
            select * from object_history
            where bucket_id = p_bucket.bucket_id and key = p_key and until > p_after
                and (not (version).delete_marker or is_purge_marker(version))
                -- A row that a snapshot has kept for longer may have been replaced by one that has expired. After a
                -- wrong clock, new rows are older than the beginning of the history too.
                and (until >= p_bucket.history_from or held_at = '-infinity' and is_in_future(p_bucket.history_from))
            order by until desc limit case when p_bucket.versioning = 0 then 1 else most_versions end) as recent
        -- Ordinals begin again when a key has no version left.
        order by (version).modified desc, (version).ordinal desc, until desc limit 1;
        last := former.version;
        if found and p_bucket.versioning <> 0 then
            -- A lifecycle rule removes a version long after the deletion of its key.
            hiding := version_in(layers_of(p_bucket.bucket_id, former.until - interval '1 microsecond'), p_key);
            if hiding.delete_marker and since_of(hiding) <= p_after then
                return null;
            end if;
        elsif p_bucket.unreliable_times @> former.until
                and has_unordered_deletions(p_bucket.bucket_id, p_key, p_bucket.unreliable_times) then
            return null;
        end if;
    end if;
    if last.key is null and p_bucket.base_id is not null
            and since_of(marker) > greatest(p_after, p_bucket.history_from) then
        -- A restore or a merge hides an inherited object without a row in the history.
        last := version_in(layers_of(p_bucket.bucket_id, since_of(marker) - interval '1 microsecond'), p_key);
    end if;
    return last;
end $$;

create or replace function without_acl(p_version object_version) returns object_version
language plpgsql immutable as $$
begin
    p_version.attributes := nullif(p_version.attributes - 'acl', '{}');
    return p_version;
end $$;

-- A row without the grants that a put could not give it. AclJsonCodec defines the format of the list.
create or replace function without_blocked_grants(p_version object_version, p_restrictions text[])
returns object_version language plpgsql immutable as $$
declare
    acl jsonb;
    allowed jsonb;
begin
    if 'NO_ACLS' = any (p_restrictions) then
        return without_acl(p_version);
    elsif 'NO_PUBLIC_ACLS' = any (p_restrictions) then
        acl := (p_version.attributes ->> 'acl')::jsonb;
        allowed := jsonb_path_query_array(acl, '$.grants[*] ? (!exists(@.group) || @.group == "LOG_DELIVERY")');
        if allowed <> acl -> 'grants' then
            p_version.attributes :=
                p_version.attributes || jsonb_build_object('acl', jsonb_set(acl, '{grants}', allowed)::text);
        end if;
    end if;
    return p_version;
end $$;

-- Whether no put could store an object with the encryption of this one.
create or replace function has_refused_encryption(p_version object_version, p_restrictions text[]) returns boolean
language sql immutable parallel safe as $$
    select case when p_version.encryption is null then 'NO_PLAIN_TEXT' = any (p_restrictions)
        else p_version.encryption ->> 'by' = 'customer' and 'NO_CUSTOMER_KEYS' = any (p_restrictions) end
$$;

-- The differences that a change makes among the next keys, in order. `wanted` is the row that the key gets instead of
-- `present`. The last row has no kind; its key is the from_key that continues, or null.
--
-- It is a three-way comparison: a key changes if the source differs from the base, and it has a conflict if the target
-- differs from both. The base of a restore is the target itself.
drop function if exists differences_of(bucket_change, integer);
create function differences_of(c bucket_change, p_limit integer)
returns table (
    key text, kind text, size bigint, conflict boolean, encryption_refused boolean, grants_removed boolean,
    wanted object_version, present object_version)
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    source_bucket bucket := (select b from bucket b where b.bucket_id = c.source_id);
    target layer[] := layers_of(c.bucket_id, c.cut);
    source layer[] := layers_of(c.source_id, c.source_at);
    base layer[] := case
        when c.kind = 'EXTRACT' then '{}'
        when c.kind <> 'MERGE' then target
        when source_bucket.merged_at is null then layers_of(source_bucket.base_id, source_bucket.base_at)
        else layers_of(c.source_id, source_bucket.merged_at) end;
    candidates record := candidate_keys(base, source, c.from_key, c.below_key, p_limit);
    keys text[] := candidates.keys;
    in_target object_version[] := versions_in(target, keys);
    in_source object_version[] := case when c.kind <> 'UNDELETE' then versions_in(source, keys) end;
    in_base object_version[] := case when base = target then in_target else versions_in(base, keys) end;
    former object_version;
    allowed object_version;
begin
    if c.kind = 'UNDELETE' then
        source_bucket.unreliable_times := unreliable_times_of(c.source_id);
    end if;
    for i in 1 .. cardinality(keys) loop
        key := keys[i];
        present := in_target[i];
        if c.kind <> 'UNDELETE' then
            wanted := in_source[i];
        elsif is_object(present) then
            continue;
        else
            wanted := last_deleted_version(source_bucket, key, c.source_at);
        end if;
        former := in_base[i];
        -- As in a copy, an access control list does not pass from one bucket to another.
        if c.source_id <> c.bucket_id and c.kind <> 'EXTRACT' then
            wanted := without_acl(wanted);
            present := without_acl(present);
            former := without_acl(former);
        end if;
        continue when is_same_state(wanted, former) or is_same_state(wanted, present);
        continue when not is_object(wanted) and 'NO_DELETIONS' = any (c.restrictions);
        grants_removed := false;
        if wanted.attributes ? 'acl' then
            allowed := without_blocked_grants(wanted, c.restrictions);
            continue when is_same_state(allowed, present);
            grants_removed := not is_same_state(allowed, wanted);
            wanted := allowed;
        end if;
        -- Other tags or grants for the present content need no encryption, as in S3.
        encryption_refused := is_object(wanted) and has_refused_encryption(wanted, c.restrictions)
            and content_id(wanted) is distinct from content_id(present);
        kind := case when not is_object(wanted) then 'DELETED' when is_object(present) then 'REPLACED' else 'ADDED' end;
        size := case when is_object(wanted) then wanted.size else present.size end;
        conflict := not c.overwrite and not is_same_state(present, former);
        return next;
    end loop;
    key := candidates.next;
    kind := null;
    return next;
end $$;

drop function if exists preview_change(text, uuid, uuid, text, text, boolean, boolean, text, text, integer);

-- The differences that a change would make to the bucket as it is at p_bucket_at, from a key on.
create or replace function preview_change(
    p_kind text, p_bucket uuid, p_source uuid, p_at text, p_prefix text, p_single_key boolean, p_overwrite boolean,
    p_bucket_at text, p_from text, p_limit integer, p_restrictions text[] default '{}'
) returns table (key text, kind text, size bigint, conflict boolean, encryption_refused boolean, grants_removed boolean)
language plpgsql stable as $$
declare
    c bucket_change := describe_change(p_kind, p_bucket, p_source, p_at, p_prefix, p_single_key, p_overwrite);
begin
    c.cut := resolve_time(p_bucket, p_bucket_at);
    c.from_key := greatest(c.from_key, p_from);
    c.restrictions := p_restrictions;
    return query
    select d.key, d.kind, d.size, d.conflict, d.encryption_refused, d.grants_removed from differences_of(c, p_limit) d;
end $$;

drop function if exists start_change(text, uuid, uuid, text, text, boolean, boolean, smallint, timestamptz);
drop function if exists start_change(
    text, uuid, uuid, text, text, boolean, boolean, smallint, timestamptz, bigint, bigint);

-- The number of its last changes that a bucket remembers without a gap.
create or replace function kept_changes() returns integer language sql immutable parallel safe as $$ select 20 $$;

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
        (select change_id from bucket_change where bucket_id = p_bucket order by cut desc offset kept_changes() - 1)
        except
        select change_id from (
            select change_id, source_id, published,
                lead(published) over (partition by source_id order by published) as next
            from bucket_change where bucket_id = p_bucket and kind = 'MERGE' and published is not null) as merged
        where (select base_id from bucket where bucket_id = source_id) = p_bucket
            and (next is null or exists (select from unnest(passed_on) as at where at >= published and at < next))));
end $$;

-- Returns the id of the new change, or null if another one is running.
create or replace function start_change(
    p_kind text, p_bucket uuid, p_source uuid, p_at text, p_prefix text, p_single_key boolean, p_overwrite boolean,
    p_retention_mode smallint, p_retain_until timestamptz, p_most_bytes bigint default null,
    p_most_objects bigint default null, p_restrictions text[] default '{}'
) returns uuid
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    bucket_cut timestamptz;
    source_cut timestamptz;
    c bucket_change;
begin
    if exists (select from bucket where bucket_id = p_bucket and change_id is not null) then
        return null;
    end if;
    bucket_cut := cut_bucket(p_bucket);
    if exists (select from bucket where bucket_id = p_bucket and change_id is not null) then
        return null;
    end if;
    source_cut := case when p_source = p_bucket then bucket_cut else cut_bucket(p_source) end;
    c := describe_change(p_kind, p_bucket, p_source, p_at, p_prefix, p_single_key, p_overwrite);
    if p_kind = 'RESTORE' and p_source <> p_bucket and exists (
            select from list_layers(p_bucket, null, p_prefix, '', '', 1, 10000) l where l.key < c.below_key) then
        perform refuse('BUCKET_NOT_EMPTY', 'the target already has objects with this prefix: choose an empty bucket');
    end if;
    perform require_room_for_metadata(p_bucket), forget_changes(p_bucket);
    insert into bucket_change (
        change_id, bucket_id, kind, state, prefix, from_key, below_key, cut, source_id, source_at, overwrite,
        retention_mode, retain_until, most_bytes, most_objects, restrictions)
    values (
        c.change_id, p_bucket, c.kind, c.state, c.prefix, c.from_key, c.below_key, bucket_cut, p_source,
        least(c.source_at, source_cut), c.overwrite, p_retention_mode, p_retain_until, p_most_bytes, p_most_objects,
        p_restrictions);
    update bucket set change_id = c.change_id where bucket_id = p_bucket;
    return c.change_id;
end $$;

create or replace function delete_marker_of(p_bucket uuid, p_key text, p_commit uuid) returns object_version
language plpgsql immutable as $$
declare
    marker object_version;
begin
    marker.bucket_id := p_bucket;
    marker.key := p_key;
    marker.commit_id := p_commit;
    marker.size := 0;
    marker.part_count := 0;
    marker.delete_marker := true;
    marker.copied := false;
    marker.etag := '';
    return marker;
end $$;

drop function if exists count_difference(bucket_change, text, bigint, integer);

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
    update bucket_change set
        added = greatest(c.added, 0), replaced = greatest(c.replaced, 0), deleted = c.deleted, bytes = c.bytes,
        more_bytes = c.more_bytes, more_objects = c.more_objects, metadata_bytes = c.metadata_bytes
    where change_id = c.change_id;
end $$;

-- Stages the differences among the next keys.
create or replace function stage_differences(c bucket_change, p_limit integer)
returns bucket_change language plpgsql as $$
declare
    most_conflicts constant integer := 100;
    versioning smallint := (select b.versioning from bucket b where b.bucket_id = c.bucket_id);
    d record;
    staged object_version;
    page object_version[] := '{}';
    blobs uuid[] := '{}';
begin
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
        elsif d.conflict then
            c.conflicts := (c.conflicts || d.key)[:most_conflicts];
            continue;
        end if;
        if d.kind = 'DELETED' then
            staged := without_versioning(delete_marker_of(c.change_id, d.key, gen_random_uuid()));
        else
            staged := without_versioning(clone_version(d.wanted, c.change_id));
            staged.retention_mode := c.retention_mode;
            staged.retain_until := c.retain_until;
            blobs := blobs || blobs_of(staged);
        end if;
        staged.version_id := case when versioning = 1 then staged.commit_id else null_version() end;
        staged.modified := c.cut;
        staged.since := c.cut;
        page := array_append(page, staged);
        c := count_difference(c, d.present, staged, 1);
    end loop;
    perform take_references(blobs);
    insert into object_version select * from unnest(page);
    return c;
end $$;

-- Takes up to p_limit keys (null: all) that clients have written since the change began. A restore keeps their new
-- state. An archive replaces it, as any later put would, and so does a merge that overwrites; in other merges it is a
-- conflict.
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
        continue when is_same_state(before[i], after[i]);
        if c.kind = 'MERGE' then
            c.conflicts := (c.conflicts || keys[i])[:100];
            continue;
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
    if staged.delete_marker and p_bucket.versioning = 0 and p_bucket.base_id is null then
        delete from object_version where bucket_id = p_bucket.bucket_id and key = p_key and latest;
        if found then
            perform add_to_history(present, p_bucket.published), add_event(present, true),
                note_usage(p_bucket.bucket_id, -1, -1, -present.size, 0, -metadata_size(present));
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
    versioning := case when staged.version_id <> null_version() then 1 else p_bucket.versioning end;
    staged.bucket_id := p_bucket.bucket_id;
    staged.version_id := null;
    staged.since := p_bucket.published;
    perform place_version(versioning, present, staged, '{}', '{}', null);
end $$;

-- Like apply_staged_row for many keys, if they are new objects of one blob in a bucket without versioning and events,
-- or replace such objects. The other keys stay as they are.
create or replace function apply_ordinary_rows(p_bucket bucket, p_keys text[]) returns void
language plpgsql as $$
declare
    moved object_version[];
    last_held timestamptz := last_held_time(p_bucket.bucket_id, p_bucket.published);
begin
    with staged as (
        delete from object_version s
        where s.bucket_id = p_bucket.change_id and s.latest and s.key = any (p_keys) and s.blob_id is not null
            and not exists (
                select from object_version o
                where o.bucket_id = p_bucket.bucket_id and o.key = s.key and o.latest
                    and (o.copied or o.size = 0 or is_held(o, false))
                offset 0)
        returning s::object_version as version, s.key, s.size
    ), gone as (
        delete from object_version o
        where o.bucket_id = p_bucket.bucket_id and o.latest and o.key = any (array(select key from staged))
        returning o::object_version as version, o.key, o.size,
            last_held > '-infinity' and coalesce(o.since, o.modified) <= last_held as held
    ), kept as (
        insert into object_history (bucket_id, since, until, held_at, key, version)
        select p_bucket.bucket_id, since_of(version), p_bucket.published,
            case when held then last_held else '-infinity' end, key, version
        from gone
    ), counted as (
        insert into usage_delta (
            bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes, metadata_bytes,
            history_metadata_bytes)
        select p_bucket.bucket_id, count(*), count(*), sum(size), 0, 0, 0, sum(metadata_size(version)), 0
        from staged having count(*) > 0
        union all
        select p_bucket.bucket_id, -count(*), -count(*), -sum(size), 0, sum(size), sum(size) * held::integer,
            -sum(metadata_size(version)) * (not held)::integer, sum(metadata_size(version)) * (not held)::integer
        from gone group by held
    )
    select array_agg(jsonb_populate_record(version, jsonb_build_object(
        'bucket_id', p_bucket.bucket_id, 'since', p_bucket.published,
        'modified', date_trunc('milliseconds', p_bucket.published))))
    into moved from staged;
    insert into object_version select * from unnest(moved);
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
            note_usage(p_bucket, 1, 1, inherited.size, 0, metadata_size(inherited));
    end if;
end $$;

create or replace function restores_whole_bucket(c bucket_change) returns boolean
language plpgsql immutable as $$
begin
    return c.kind = 'RESTORE' and c.source_id = c.bucket_id and c.prefix = '' and c.below_key = after_prefix('');
end $$;

-- Called when a whole bucket returns to its state at p_at, which undoes the later merges. The next merge of each branch
-- then continues from the one that was in effect at that time, and so contains their changes again. A branch stays as it
-- is if that merge, or the state that it had then, is no longer known.
create or replace function rewind_merges(p_bucket uuid, p_at timestamptz) returns void
language plpgsql as $$
declare
    remembered_from timestamptz := coalesce(
        (select cut from bucket_change where bucket_id = p_bucket order by cut desc offset kept_changes() - 1 limit 1),
        '-infinity');
    branch uuid;
    state_at timestamptz;
    earlier bucket_change;
begin
    for branch in
        select distinct source_id from bucket_change
        where bucket_id = p_bucket and cut >= remembered_from and kind = 'MERGE' and published is not null order by 1
    loop
        state_at := p_at;
        loop
            select * into earlier from bucket_change c
            where c.bucket_id = p_bucket and c.cut >= remembered_from and c.published <= state_at
                and (c.kind = 'MERGE' and c.source_id = branch or restores_whole_bucket(c))
            order by c.published desc limit 1;
            exit when earlier.kind is distinct from 'RESTORE';
            state_at := earlier.source_at;
        end loop;
        -- The expiry must not delete rows of the time that is held from now on.
        perform lock_history(branch);
        update bucket set merged_at = earlier.source_at
        where bucket_id = branch and base_id = p_bucket
            and coalesce(earlier.source_at >= history_from, least(state_at, remembered_from) <= base_at);
        perform start_hold_search(branch) where found;
    end loop;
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

drop function if exists advance_change(uuid, integer, interval, interval);

-- Executes the next step of a change, and returns whether there was one. A step takes about p_step; one that applies
-- rows holds the lock of the bucket alone, and is followed by a pause. Nothing happens during the pause, or if another
-- process is executing a step. Without p_may_publish the change stops when all its rows are staged.
create or replace function advance_change(
    p_change uuid, p_limit integer, p_step interval, p_reclaim_delay interval, p_may_publish boolean default true
) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    c bucket_change;
    b bucket;
    deadline timestamptz;
    keys text[];
    staged_key text;
begin
    select * into c from bucket_change
    where change_id = p_change and state in ('PREPARING', 'APPLYING')
        and not coalesce(paused_until between clock_timestamp() and clock_timestamp() + p_step, false)
    for update skip locked;
    if not found then
        return false;
    elsif c.state = 'APPLYING' then
        perform lock_bucket_exclusively(c.bucket_id);
        deadline := clock_timestamp() + p_step;
        select * into b from bucket where bucket_id = c.bucket_id;
        keys := array(
            select key from object_version where bucket_id = p_change and latest and key >= c.from_key
            order by key limit p_limit);
        -- The rows that this step applies count in the bucket from now on.
        c := reserve_staged_rows(c, keys[1], keys[cardinality(keys)], -1);
        if b.versioning = 0 and b.notifications is null then
            perform apply_ordinary_rows(b, keys);
        end if;
        c.from_key := coalesce(keys[cardinality(keys)], c.from_key);
        for staged_key in
            select key from object_version where bucket_id = p_change and latest and key between keys[1] and c.from_key
            order by key
        loop
            perform apply_staged_row(b, staged_key);
            if clock_timestamp() > deadline then
                c.from_key := staged_key;
                c := reserve_staged_rows(c, staged_key, keys[cardinality(keys)], 1);
                exit;
            end if;
        end loop;
        c.paused_until := clock_timestamp() + p_step / 2;
        if not exists (select from object_version where bucket_id = p_change and latest and key >= c.from_key) then
            c.state := 'DONE';
        end if;
    elsif c.conflicts <> '{}' or c.refusal is not null then
        -- In a step of its own: a writer may wait for the blobs that the step with the conflict has locked.
        perform lock_bucket_exclusively(c.bucket_id);
        insert into discarded_bucket values (p_change);
        c.state := 'CONFLICT';
    elsif c.from_key is not null then
        perform lock_bucket(c.bucket_id);
        c := stage_differences(c, p_limit);
    elsif exists (select from written_key where change_id = p_change offset p_limit) then
        perform lock_bucket(c.bucket_id);
        c := check_written_keys(c, 10 * p_limit, p_reclaim_delay);
    elsif p_may_publish then
        c.published := cut_bucket(c.bucket_id);
        c := check_written_keys(c, null, p_reclaim_delay);
        c.refusal := case when c.conflicts = '{}' then exceeded_quota(c) end;
        if c.conflicts = '{}' and c.refusal is null then
            c.state := 'APPLYING';
            c.from_key := '';
            update bucket set
                published = c.published,
                mass_deletion = case when c.kind in ('MERGE', 'EXTRACT') then mass_deletion end
            where bucket_id = c.bucket_id;
            update bucket set merged_at = c.source_at where bucket_id = c.source_id and c.kind = 'MERGE';
            if c.kind = 'EXTRACT' then
                update bucket set expires = now() where bucket_id = c.source_id;
                -- For note_mass_deletions, an archive is as many puts as it has files.
                perform note_usage(c.bucket_id, 0, 0, 0, 0, 0, c.published, c.replaced::integer);
            elsif restores_whole_bucket(c) then
                perform rewind_merges(c.bucket_id, c.source_at);
            end if;
        else
            c.published := null;
        end if;
    end if;
    if c.state in ('DONE', 'CONFLICT') then
        update bucket set change_id = null, published = null where bucket_id = c.bucket_id;
    end if;
    update bucket_change set
        state = c.state, from_key = c.from_key, published = c.published, paused_until = c.paused_until,
        added = c.added, replaced = c.replaced, deleted = c.deleted, bytes = c.bytes, conflicts = c.conflicts,
        more_bytes = c.more_bytes, more_objects = c.more_objects, metadata_bytes = c.metadata_bytes,
        refusal = c.refusal, refusal_reason = c.refusal_reason
    where change_id = p_change;
    return true;
end $$;

-- Ends a change that is not visible yet, and leaves its staged rows to the background. Waits for its running step.
create or replace function cancel_change(p_bucket uuid, p_change uuid) returns void
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    c bucket_change;
begin
    select * into c from bucket_change where change_id = p_change and bucket_id = p_bucket for update;
    if not found then
        perform refuse('NOT_FOUND', format('the bucket has no change with the id %s', p_change));
    elsif c.published is not null then
        perform refuse('INVALID_BUCKET_STATE', 'the change is visible already: undo it with a restore');
    elsif c.kind = 'EXTRACT' then
        perform refuse('INVALID_BUCKET_STATE', 'the extraction of an archive cannot be cancelled');
    elsif c.state = 'PREPARING' then
        perform lock_bucket_exclusively(p_bucket);
        insert into discarded_bucket values (p_change);
        update bucket set change_id = null where bucket_id = p_bucket;
        update bucket_change set state = 'CANCELLED' where change_id = p_change;
    end if;
end $$;
