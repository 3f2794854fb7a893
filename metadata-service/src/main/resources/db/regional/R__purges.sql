-- Deleting an object for good. The family of a bucket is the bucket itself, followed by its branches at any depth. The
-- members from which a purge deletes rows are that family and its running changes.

-- Deletes up to p_limit rows of a key for good, and the rows with the same content in the branches of the bucket and
-- in running changes. A delete marker is deleted after the objects that it hides, so no state shows one of them in
-- between. Returns how many of the rows of the bucket itself were objects, plus the objects that only branches had.
create or replace function purge_object(
    p_bucket uuid, p_key text, p_author text, p_limit integer, p_reclaim_delay interval,
    out objects integer, out more boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    family uuid[];
    changes uuid[];
    b bucket;
    next_rows record;
    contents uuid[];
    member uuid;
    markers boolean;
    inherited object_version[];
    gone object_version[] := '{}';
begin
    family := lock_family(p_bucket);
    changes := array(
        select change_id from bucket where bucket_id = any (family) and change_id is not null
        union
        select change_id from bucket_change where source_id = any (family) and state = 'PREPARING');
    select * into b from bucket where bucket_id = p_bucket and not closed;
    if not found then
        perform refuse('NO_SUCH_BUCKET');
    end if;
    perform require_not_in_base(b, p_key);
    perform settle_key(p_bucket, p_key);
    -- Otherwise the row that a visible change of a branch has replaced would be current again.
    perform apply_staged_row(branch, p_key) from bucket branch
    where branch.bucket_id = any (family[2:]) and branch.published is not null;
    perform require_unlocked_object(p_bucket, family, p_key);
    next_rows := rows_to_purge(b, family, p_key, p_limit);
    contents := contents_to_purge(next_rows.page, family[2:] || array_remove(changes, b.change_id), p_key);
    inherited := inherited_objects(family[2:], p_key, p_author);
    foreach member in array changes || family loop
        markers := member = any (family[2:]) and needs_purge_markers(member, p_key, contents);
        -- Each change of the tags has left a row. The next page finds those of the bucket itself that remain.
        gone := gone || purge_history(
            member, p_key, contents, markers, p_limit => case when member = p_bucket then next_rows.page_limit end);
        gone := gone || purge_versions(member, p_key, contents, markers, p_author, p_staged => member <> all (family));
    end loop;
    perform add_deletion_event(one, 'PURGE', clock_timestamp()) from unnest(inherited) as one
    where content_id(current_object(one.bucket_id, p_key)) is distinct from content_id(one);
    objects := (select count(*) from unnest(gone) where bucket_id = p_bucket and not delete_marker) + (
        select count(*) from (
            select content_id(one) from unnest(gone) as one where not delete_marker
            except select content_id(one) from unnest(gone) as one where bucket_id = p_bucket) as elsewhere);
    perform release_versions(gone, p_reclaim_delay);
    more := next_rows.more;
    if give_up_object(changes || family, p_key, parts_per_step()) then
        more := true;
    end if;
    foreach member in array family loop
        exit when more;
        more := erase_events(member, p_key);
    end loop;
end $$;

-- Erases a page of the events of a key, if the bucket has no object left under it. Returns whether more may remain.
-- A deletion keeps its key and version id, because a reader that is behind must still delete its copy. Other events
-- get an empty key, and only fill their positions.
create or replace function erase_events(p_bucket uuid, p_key text) returns boolean language plpgsql as $$
declare
    page_size constant integer := 5000;
    positions bigint[];
    emptied bigint[];
begin
    if not exists (select from feed where bucket_id = p_bucket) or is_object(current_object(p_bucket, p_key))
            or exists (select from rows_of_key(p_bucket, p_key) kept where not kept.delete_marker) then
        return false;
    end if;
    delete from lifecycle_key where bucket_id = p_bucket and key = p_key;
    perform from feed where bucket_id = p_bucket for update;
    if number_events(p_bucket, page_size) = page_size then
        return true;
    end if;
    with erased as (
        update feed_event set event = erased_event(event) where ctid = any (array(
            select ctid from feed_event
            where hashtextextended((event).key, uuid_hash(bucket_id)) = hashtextextended(p_key, uuid_hash(p_bucket))
                -- With "=", the planner could choose the primary key, and read the whole feed.
                and bucket_id is not distinct from p_bucket and (event).key = p_key and (event).size is not null
            limit page_size))
        returning position, (event).key)
    select array_agg(position), array_agg(position) filter (where key = '') into positions, emptied from erased;
    if emptied is not null then
        delete from refused_event r where bucket_id = p_bucket and r.position = any (emptied)
            and target = any (array(select target from subscription where bucket_id = p_bucket));
        perform note_history(p_bucket, false, 0, -cardinality(emptied) * octet_length(p_key));
    end if;
    return coalesce(cardinality(positions) = page_size, false);
end $$;

create or replace function erased_event(e object_event) returns object_event language plpgsql immutable as $$
begin
    if e.type not in ('DELETE', 'DELETE_MARKER') then
        e.key := '';
    end if;
    return (
        e.type, e.cause, e.key, e.version_id, null, '', null, null, null, e.occurred,
        case when e.cause = 'PURGE' then e.author end)::object_event;
end $$;

-- Refuses like purge_object, and otherwise counts the versions that it would delete in the bucket itself.
create or replace function preview_purge(p_bucket uuid, p_key text) returns bigint
language plpgsql as $$
begin
    perform require_unlocked_object(p_bucket, lock_family(p_bucket), p_key);
    perform require_not_in_base(b, p_key) from bucket b where bucket_id = p_bucket;
    return (select count(*) from rows_of_key(p_bucket, p_key) where not delete_marker) + (
        select count(*) from object_version
        where bucket_id = p_bucket and key = p_key and not latest and not delete_marker);
end $$;

-- Locks a bucket, its branches, and the changes that read or write them. Returns the family.
create or replace function lock_family(p_bucket uuid) returns uuid[]
language plpgsql as $$
declare
    family uuid[] := '{}';
    level uuid[] := array[p_bucket];
begin
    -- The steps of a change lock its row before the bucket, and uncount_staged_row needs that row.
    perform from bucket_change c
    where c.state = 'PREPARING' and array[c.bucket_id, c.source_id] && array(
            with recursive related (id) as (
                select p_bucket union all select branch.bucket_id from related join bucket branch on base_id = id)
            select id from related)
    order by c.change_id for update;
    while cardinality(level) > 0 loop
        perform lock_bucket_exclusively(id) from unnest(level) as id;
        family := family || level;
        level := array(select bucket_id from bucket where base_id = any (level) order by bucket_id);
    end loop;
    -- A merge into the base, or a restore into another bucket, must not stage or publish the object meanwhile.
    perform lock_bucket_exclusively(id) from unnest(array(
        select bucket_id from bucket_change where source_id = any (family) and state = 'PREPARING' order by 1)) as id;
    return family;
end $$;

-- A branch loses an object that it only inherits without a change of its own rows, and still needs an event. Returns
-- these objects of the branches with a change feed, as the rows that they would lose.
create or replace function inherited_objects(p_branches uuid[], p_key text, p_author text) returns object_version[]
language plpgsql stable as $$
declare
    branch uuid;
    shown object_version;
    inherited object_version[] := '{}';
begin
    for branch in select bucket_id from bucket where bucket_id = any (p_branches) and has_feed loop
        shown := current_object(branch, p_key);
        if shown.bucket_id <> branch then
            shown.bucket_id := branch;
            shown.removed_by := p_author;
            inherited := inherited || shown;
        end if;
    end loop;
    return inherited;
end $$;

create or replace function require_not_in_base(b bucket, p_key text) returns void
language plpgsql as $$
begin
    if is_object(version_in(layers_of(b.base_id, b.base_at), p_key))
            -- Without the merged row, the next merge would not notice that the branch has deleted the object.
            or b.merged_at is not null and content_id(version_in(layers_of(b.bucket_id, b.merged_at), p_key))
                = content_id(version_in(layers_of(b.base_id, 'infinity'), p_key)) then
        perform refuse('INVALID_BUCKET_STATE', 'the bucket from which this branch was created has the object as well:'
            ' purge it there first');
    end if;
end $$;

create or replace function require_unlocked_object(p_bucket uuid, p_family uuid[], p_key text) returns void
language plpgsql as $$
declare
    locked snapshot;
begin
    if exists (
            select from object_version o where bucket_id = p_bucket and key = p_key and latest and is_held(o, false)
            union all
            select from object_version o
            where bucket_id = p_bucket and key = p_key and not latest and is_held(o, false)) then
        perform refuse('OBJECT_LOCKED', 'a version of the object is protected by retention or a legal hold');
    end if;
    select * into locked from snapshot s
    where s.bucket_id = any (p_family) and s.locked_until > now()
        and is_object(version_in(layers_of(s.bucket_id, s.at), p_key))
    order by s.locked_until desc limit 1;
    if found then
        perform refuse('OBJECT_LOCKED', format(
            'the snapshot "%s" contains the object and is locked until %s', locked.name,
            time_text(locked.locked_until)));
    end if;
end $$;

-- The next rows of a key: first the objects in the history, then the noncurrent versions, and at last all others.
-- page_limit is less than p_limit if they have many parts.
create or replace function rows_to_purge(
    b bucket, p_family uuid[], p_key text, p_limit integer,
    out page object_version[], out page_limit integer, out more boolean
) language plpgsql as $$
begin
    page_limit := p_limit;
    page := array(
        select version from object_history
        where bucket_id = b.bucket_id and key = p_key and not (version).delete_marker limit p_limit);
    if cardinality(page) = 0 then
        page := array(
            select o::object_version from object_version o
            where bucket_id = b.bucket_id and key = p_key and not latest order by ordinal limit p_limit);
    end if;
    more := cardinality(page) > 0;
    if more then
        page_limit := least(p_limit, (select parts_per_step() / greatest(max(part_count), 1) from unnest(page)));
        page := page[:page_limit];
    else
        page := array(select version from object_history where bucket_id = b.bucket_id and key = p_key limit p_limit);
        more := cardinality(page) = p_limit;
        -- The history may have expired since a change staged one of its rows.
        page := page || array(
            select o::object_version from object_version o
            where key = p_key and latest and bucket_id = any (b.bucket_id || array(
                select change_id from bucket_change where change_id = b.change_id and source_id = any (p_family))));
        -- The same holds for what was merged, which its branch still has.
        page := page || array(
            select merged from merged_branches(b.bucket_id) branch, rows_of_key(branch.branch_id, p_key) merged
            where is_object(merged) and merged.since <= branch.merged_until);
    end if;
end $$;

-- The branches of a bucket, at any depth, from which merges have reached it, and the time of their last state that has.
-- A merge that was undone counts as well, and so does one into the bucket itself that is still prepared. forget_changes
-- keeps the merges that this needs.
create or replace function merged_branches(p_bucket uuid) returns table (branch_id uuid, merged_until timestamptz)
language plpgsql stable as $$
begin
    return query
    with recursive merged (id, until) as (
        select p_bucket, 'infinity'::timestamptz
        union all
        select branch.bucket_id, (
            select max(c.source_at) from bucket_change c
            where c.bucket_id = base.id and c.source_id = branch.bucket_id and c.kind = 'MERGE'
                and (c.published <= base.until or c.state = 'PREPARING' and base.id = p_bucket))
        from merged base join bucket branch on branch.base_id = base.id
        where base.until is not null)
    select id, until from merged where id <> p_bucket and until is not null;
end $$;

-- The current row and the history of a key in a bucket without versioning.
create or replace function rows_of_key(p_bucket uuid, p_key text) returns setof object_version
language sql stable as $$
    select * from object_version where bucket_id = p_bucket and key = p_key and latest
    union all
    select (version).* from object_history where bucket_id = p_bucket and key = p_key
$$;

-- The content ids of these rows, and of the rows with the same content in other members. A copy of the key onto itself
-- in a branch is another object with the same content.
create or replace function contents_to_purge(p_page object_version[], p_others uuid[], p_key text) returns uuid[]
language plpgsql as $$
declare
    fingerprints text[] := array(select content_fingerprints(listed) from unnest(p_page) as listed);
begin
    return array(
        select content_id(listed) from unnest(p_page) as listed
        union
        select content_id(kept) from unnest(p_others) as other, rows_of_key(other, p_key) kept
        where exists (select from content_fingerprints(kept) as fingerprint where fingerprint = any (fingerprints)));
end $$;

-- Values of which an object shares at least one with its copies: its first blob, and its size with the entity tag and
-- with each cryptographic checksum. A copy that was encrypted again has other blobs. A CRC does not identify content:
-- all files that end with their own CRC have the same one.
create or replace function content_fingerprints(p_version object_version) returns setof text
language plpgsql stable as $$
begin
    if p_version.delete_marker then
        return;
    end if;
    return next p_version.size || ' ' || p_version.etag;
    return query
    select p_version.size || ' ' || checksum from string_to_table(p_version.checksums, ',') as checksum
    where split_part(checksum, ':', 1) in ('MD5', 'SHA1', 'SHA256', 'SHA512');
    if p_version.part_count > 0 then
        return query
        select blob_id::text from version_part
        where bucket_id = p_version.bucket_id and commit_id = p_version.commit_id and blob_id is not null
        order by part_number limit 1;
    elsif p_version.blob_id is not null then
        return next p_version.blob_id::text;
    end if;
end $$;

-- A purged row of a branch may have replaced another object, which must not appear in its place.
create or replace function needs_purge_markers(p_branch uuid, p_key text, p_contents uuid[]) returns boolean
language plpgsql as $$
begin
    return exists (
        select from (
            select version_in(layers_of(base_id, base_at), p_key) from bucket where bucket_id = p_branch
            union all
            select rows_of_key(p_branch, p_key)) as other (version)
        where is_object(version) and content_id(version) <> all (p_contents));
end $$;

-- The delete marker that takes the place of a purged row in a branch. Its origin tells it from those of clients.
create or replace function purge_marker_for(p_purged object_version) returns object_version
language plpgsql as $$
declare
    marker object_version := without_versioning(
        delete_marker_of(p_purged.bucket_id, p_purged.key, gen_random_uuid(), p_purged.author));
begin
    marker.modified := p_purged.modified;
    marker.since := p_purged.since;
    marker.origin := null_version();
    return marker;
end $$;

create or replace function is_purge_marker(p_version object_version) returns boolean
language sql immutable parallel safe
as $$ select p_version.delete_marker and p_version.origin is not null $$;

-- Deletes up to p_limit rows (null: all) with these contents from the history of a member, and returns them.
create or replace function purge_history(
    p_member uuid, p_key text, p_contents uuid[], p_markers boolean, p_limit integer
) returns object_version[]
language plpgsql as $$
declare
    h object_history;
    gone object_version[] := '{}';
begin
    for h in
        delete from object_history where ctid = any (array(
            select ctid from object_history
            where bucket_id = p_member and key = p_key and content_id(version) = any (p_contents) limit p_limit))
        returning *
    loop
        gone := gone || h.version;
        if p_markers then
            insert into object_history (bucket_id, since, until, held_at, key, version)
            values (p_member, h.since, h.until, h.held_at, p_key, purge_marker_for(h.version));
            perform note_history(p_member, h.held_at > '-infinity', 0, metadata_size(p_key, null, null));
        end if;
        perform note_history(p_member, h.held_at > '-infinity', -(h.version).size, -metadata_size(h.version));
    end loop;
    return gone;
end $$;

-- Deletes the versions of a member with these contents, and returns them. The current one stays while older ones do.
create or replace function purge_versions(
    p_member uuid, p_key text, p_contents uuid[], p_markers boolean, p_author text, p_staged boolean
) returns object_version[]
language plpgsql as $$
declare
    v object_version;
    gone object_version[] := '{}';
begin
    for v in
        delete from object_version o
        where bucket_id = p_member and key = p_key and not latest and content_id(o) = any (p_contents) returning *
    loop
        v.removed_by := p_author;
        gone := gone || v;
        perform note_purged_version(v);
    end loop;
    delete from object_version o
    where bucket_id = p_member and key = p_key and latest and content_id(o) = any (p_contents)
        and not exists (select from object_version where bucket_id = p_member and key = p_key and not latest)
    returning * into v;
    if found then
        v.removed_by := p_author;
        gone := gone || v;
        if p_markers then
            insert into object_version select * from purge_marker_for(v);
            perform note_usage(p_member, p_metadata_bytes => metadata_size(p_key, null, null));
        end if;
        if p_staged then
            perform uncount_staged_row(v);
        else
            perform note_purged_version(v);
        end if;
    end if;
    return gone;
end $$;

create or replace function note_purged_version(p_gone object_version) returns void
language plpgsql as $$
begin
    perform add_deletion_event(p_gone, 'PURGE', clock_timestamp());
    perform remember_commit(p_gone), note_deleted_version(p_gone), note_usage(
        p_gone.bucket_id, p_objects => -(p_gone.latest and not p_gone.delete_marker)::integer,
        p_versions => -(not p_gone.delete_marker)::integer, p_bytes => -p_gone.size,
        p_metadata_bytes => -metadata_size(p_gone));
end $$;

-- Up to p_limit branches of a bucket, at any depth and each before its own branches, that have a row of an object with
-- this key: a current one, an earlier one, or a staged one.
create or replace function branches_with_key(p_bucket uuid, p_key text, p_limit integer) returns setof uuid
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
begin
    return query
    with recursive branch as (
        select bucket_id, change_id, 1 as depth from bucket where base_id = p_bucket
        union all
        select b.bucket_id, b.change_id, depth + 1 from branch join bucket b on b.base_id = branch.bucket_id)
    select bucket_id from branch
    where exists (
        select from unnest(array[branch.bucket_id, branch.change_id]) as member, rows_of_key(member, p_key) kept
        where not kept.delete_marker)
    order by depth, bucket_id limit p_limit;
end $$;
