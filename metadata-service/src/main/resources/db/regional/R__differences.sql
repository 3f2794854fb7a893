-- Which keys a change (R__changes.sql) gives which rows. These functions only read, so dry runs use them too.

-- For a key whose null version is a delete marker: the object that the null version was before, if it has been one
-- marker after the other since then. Null if the null version was deleted by its id in between. A delete
-- marker if the history no longer tells.
create or replace function replaced_by_markers(p_bucket uuid, p_key text) returns object_version
language plpgsql stable as $$
declare
    replaced timestamptz := (find_version(p_bucket, p_key, null_version())).since;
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

-- The newest object or purge marker of a key that has entered the history after p_after.
create or replace function last_row_in_history(p_bucket bucket, p_key text, p_after timestamptz) returns object_history
language plpgsql stable as $$
declare
    -- A deletion of all versions removes them in any order.
    most_versions constant integer := 1000;
    former object_history;
begin
    select * into former from (
        select * from object_history
        where bucket_id = p_bucket.bucket_id and key = p_key and until > p_after
            and (not (version).delete_marker or is_purge_marker(version))
            -- A row that a snapshot has kept for longer may have been replaced by one that has expired. After a
            -- wrong clock, new rows are older than the beginning of the history too.
            and (until >= p_bucket.history_from or held_at = '-infinity' and is_in_future(p_bucket.history_from))
        order by until desc
        limit case when p_bucket.versioning = versioning_off() then 1 else most_versions end) as recent
    -- Ordinals begin again when a key has no version left.
    order by (version).modified desc, (version).ordinal desc, until desc limit 1;
    return former;
end $$;

-- The last object that a key had before it was deleted. The result is no object if the key was not deleted after
-- p_after, or if that object has expired or was purged: an older one never takes its place.
create or replace function last_deleted_version(p_bucket bucket, p_key text, p_after timestamptz) returns object_version
language plpgsql stable as $$
declare
    marker object_version := find_version(p_bucket.bucket_id, p_key, null);
    last object_version;
    former object_history;
    earlier object_version;
    hiding object_version;
begin
    if is_purge_marker(marker) then
        return null;
    elsif marker.since > p_after then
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
        former := last_row_in_history(p_bucket, p_key, p_after);
        last := former.version;
        if former.key is not null and p_bucket.versioning <> versioning_off() then
            -- A lifecycle rule removes a version long after the deletion of its key.
            hiding := version_in(layers_of(p_bucket.bucket_id, former.until - interval '1 microsecond'), p_key);
            if hiding.delete_marker and hiding.since <= p_after then
                return null;
            end if;
        elsif p_bucket.unreliable_times @> former.until
                and has_unordered_deletions(p_bucket.bucket_id, p_key, p_bucket.unreliable_times) then
            return null;
        end if;
    end if;
    if last.key is null and p_bucket.base_id is not null
            and marker.since > greatest(p_after, p_bucket.history_from) then
        -- A restore or a merge hides an inherited object without a row in the history.
        last := version_in(layers_of(p_bucket.bucket_id, marker.since - interval '1 microsecond'), p_key);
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
    elsif p_restrictions && '{NO_GRANTS, NO_PUBLIC_ACLS}' then
        acl := (p_version.attributes ->> 'acl')::jsonb;
        allowed := case when 'NO_GRANTS' = any (p_restrictions)
            then jsonb_path_query_array(acl, '$.grants[*] ? (@.user == $.owner)')
            else jsonb_path_query_array(acl, '$.grants[*] ? (!exists(@.group) || @.group == "LOG_DELIVERY")') end;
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

-- The state with which a change compares its source. That of a restore or an undeletion is the target itself.
create or replace function base_layers(c bucket_change, p_source bucket, p_target layer[]) returns layer[]
language plpgsql stable as $$
begin
    return case
        when c.kind = 'EXTRACT' then '{}'
        when c.kind <> 'MERGE' then p_target
        when p_source.merged_at is null then layers_of(p_source.base_id, p_source.base_at)
        else layers_of(c.source_id, p_source.merged_at) end;
end $$;

-- The differences that a change makes among the next keys, in order. `wanted` is the row that the key gets instead of
-- `present`. The last row has no kind; its key is the from_key that continues, or null.
--
-- It is a three-way comparison: a key changes if the source differs from the base, and it has a conflict if the target
-- differs from both. In an undo, the source and the base are the states before and after the author's last edits.
create or replace function differences_of(c bucket_change, p_limit integer)
returns table (
    key text, kind text, size bigint, conflict boolean, encryption_refused boolean, grants_removed boolean,
    wanted object_version, present object_version)
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    source_bucket bucket := (select b from bucket b where b.bucket_id = c.source_id);
    target layer[] := layers_of(c.bucket_id, c.cut);
    source layer[] := layers_of(c.source_id, c.source_at);
    base layer[] := base_layers(c, source_bucket, target);
    candidates record := candidate_keys(base, source, c.from_key, c.below_key, p_limit);
    keys text[] := candidates.keys;
    in_target object_version[] := versions_in(target, keys);
    in_source object_version[] := case when c.kind <> 'UNDELETE' then versions_in(source, keys) end;
    in_base object_version[] := case when base = target then in_target else versions_in(base, keys) end;
    former object_version;
    allowed object_version;
    run record;
    deleted_again boolean := false;
    -- The author chooses how many edits its keys have, so a number of keys alone does not limit the time of an undo.
    effort_left bigint := 100::bigint * p_limit;
begin
    if c.kind = 'UNDELETE' then
        source_bucket.unreliable_times := unreliable_times_of(c.source_id);
    end if;
    for i in 1 .. cardinality(keys) loop
        key := keys[i];
        if effort_left < 0 then
            candidates.next := key;
            exit;
        end if;
        present := in_target[i];
        if c.kind <> 'UNDELETE' then
            wanted := in_source[i];
        elsif is_object(present) then
            continue;
        else
            wanted := last_deleted_version(source_bucket, key, c.source_at);
        end if;
        former := in_base[i];
        if c.kind = 'UNDO' then
            run := last_run(c, source_bucket, key, wanted, present, p_limit);
            effort_left := effort_left - run.effort;
            wanted := run.before;
            former := run.after;
            deleted_again := run.deleted_again;
            if not is_object(wanted) and 'NO_DELETIONS' = any (c.restrictions) then
                -- The upload of a new object stays, so only its deletion is undone.
                wanted := run.deleted;
            elsif loses_content(wanted, former) and is_same_but_tags(former, present) then
                -- Later tags, such as those of a virus scanner, leave with the content that they describe.
                former := present;
            end if;
        end if;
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
        conflict := not c.overwrite and (deleted_again or not is_same_state(present, former));
        -- Other tags or grants for the present content need no encryption, as in S3.
        encryption_refused := is_object(wanted) and has_refused_encryption(wanted, c.restrictions)
            and content_id(wanted) is distinct from content_id(present) and not (conflict and c.kind = 'UNDO');
        kind := case when not is_object(wanted) then 'DELETED' when is_object(present) then 'REPLACED' else 'ADDED' end;
        size := case when is_object(wanted) then wanted.size else present.size end;
        return next;
    end loop;
    key := candidates.next;
    kind := null;
    return next;
end $$;

-- A dry run: the differences that a change would make, from a key on. Undos and undeletions name the last edit.
create or replace function preview_differences(r change_request, p_from text, p_limit integer)
returns table (
    key text, kind text, size bigint, conflict boolean, encryption_refused boolean, grants_removed boolean,
    author text, edited timestamptz)
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    searched_edits constant integer := 20;
    b bucket := (select k from bucket k where k.bucket_id = r.bucket_id);
    c bucket_change := new_change(r);
begin
    c.cut := resolve_time(r.bucket_id, r.bucket_at);
    c.from_key := greatest(c.from_key, p_from);
    return query
    select d.key, d.kind, d.size, d.conflict, d.encryption_refused, d.grants_removed, edit.author, edit.at
    from differences_of(c, p_limit) d left join lateral (
        select e.author, e.at from edits_of(b, d.key, '-infinity', 'infinity', searched_edits) e
        where c.kind in ('UNDO', 'UNDELETE') and not e.noncurrent limit 1) as edit on true;
end $$;
