-- The version with this id, or the latest one if p_version is null. All columns are null if it does not exist.
create or replace function find_version(p_bucket uuid, p_key text, p_version uuid) returns object_version
language plpgsql stable as $$
declare
    answer object_version;
begin
    select * into answer from object_version where bucket_id = p_bucket and key = p_key and latest;
    if p_version is not null and answer.version_id is distinct from p_version then
        answer := null;
        select * into answer from object_version
        where bucket_id = p_bucket and key = p_key and version_id = p_version and not latest;
    end if;
    return answer;
end $$;

-- Whether retention or a legal hold forbids deleting the version.
create or replace function is_held(p_version object_version, p_bypass_governance boolean) returns boolean
language sql stable as $$
    select coalesce(p_version.legal_hold, false)
        or coalesce(
            p_version.retain_until > clock_timestamp()
                and (p_version.retention_mode = retention_compliance() or not p_bypass_governance),
            false)
$$;

-- Retention, legal hold and encryption of a version, and the times of their changes, as one document, named like the
-- columns; null if it has none. A column that is added later needs no new parameter.
create or replace function protection_of(p_version object_version) returns jsonb language sql stable parallel safe as $$
    select case when p_version.legal_hold is null and p_version.retention_mode is null and p_version.encryption is null
            and p_version.tags_changed is null and p_version.retention_changed is null
        then null
        else jsonb_strip_nulls(jsonb_build_object(
            'legal_hold', p_version.legal_hold, 'retention_mode', p_version.retention_mode,
            'retain_until', p_version.retain_until, 'encryption', p_version.encryption,
            'tags_changed', p_version.tags_changed, 'retention_changed', p_version.retention_changed,
            'legal_hold_changed', p_version.legal_hold_changed))
        end
$$;

-- Evaluates the conditions of a request against a version: null if they hold, else the outcome. HTTP dates have whole
-- seconds.
create or replace function check_preconditions(p_version object_version, p_conditions preconditions) returns text
language plpgsql stable as $$
begin
    if not is_object(p_version) then
        return case when p_conditions.if_match is not null then 'NO_SUCH_KEY' end;
    end if;
    -- A time counts only if the request has no entity tag for the same purpose.
    return case
        when coalesce(
                p_conditions.if_match not in ('*', p_version.etag),
                date_trunc('second', p_version.modified) > p_conditions.if_unmodified_since)
            or coalesce(
                p_conditions.if_none_match in ('*', p_version.etag),
                date_trunc('second', p_version.modified) <= p_conditions.if_modified_since)
        then 'PRECONDITION_FAILED' end;
end $$;

-- Rule C, by the times in the ids of shards and commits and by the catalogue's clock: null, or the outcome. An id from
-- the future would still be accepted after its commit was forgotten; a clock may be fast by some minutes.
create or replace function check_id_ages(p_oldest timestamptz, p_newest timestamptz, p_commit_age interval) returns text
language plpgsql as $$
begin
    if p_oldest < clock_timestamp() - p_commit_age then
        return 'SHARD_TOO_OLD';
    elsif p_newest > clock_timestamp() + interval '15 minutes' then
        return 'BORN_IN_FUTURE';
    end if;
    return null;
end $$;

create or replace function check_id_ages(p_put put, p_commit_age interval) returns text language sql as $$
    select check_id_ages(
        least(p_put.created, (p_put.blob).oldest), greatest(p_put.created, (p_put.blob).newest), p_commit_age)
$$;

-- The blobs that a version refers to.
create or replace function blobs_of(p_version object_version) returns uuid[]
language plpgsql stable as $$
begin
    if p_version.part_count > 0 then
        return (
            select coalesce(array_agg(blob_id) filter (where blob_id is not null), '{}')
            from version_part
            where bucket_id = p_version.bucket_id and commit_id = p_version.commit_id);
    elsif p_version.blob_id is not null then
        return array[p_version.blob_id];
    end if;
    return '{}';
end $$;

-- Called when the row of a version is deleted or overwritten: remembers its commit if no blob does.
create or replace function remember_commit(p_version object_version) returns void
language plpgsql as $$
begin
    if p_version.copied
            or (p_version.blob_id is null and p_version.part_count = 0 and not p_version.delete_marker) then
        insert into spent_commit (commit_id, bucket_id, version_id, modified, size, etag)
        values (
            p_version.commit_id, p_version.bucket_id, p_version.version_id, p_version.modified, p_version.size,
            p_version.etag)
        on conflict do nothing;
    end if;
end $$;

-- The ordinal of a version in a bucket with versioning. It follows from the time and the id, so stores that replicate
-- to each other agree on the order of the versions, in whatever order they receive them. It is even. That of a version
-- that had no older one when it was written is odd, which saves searches for older versions.
create or replace function ordinal_of(p_version object_version) returns bigint language sql stable as $$
    select (extract(epoch from p_version.modified) * 1000)::bigint * 1048576
        + ('x' || right(p_version.version_id::text, 5))::bit(20)::integer / 2 * 2
$$;

-- Gives p_fresh its id, its times and its ordinal according to the bucket's versioning, and stores it. Puts, copies,
-- completed uploads, delete markers and staged rows all end here. The caller holds the key's lock and has read the
-- current version under it. A replica has a version_id already, and a staged row has the time of its change in `since`.
-- p_taken and p_dropped are the blobs that gain and lose a reference.
create or replace function place_version(
    p_versioning smallint, p_current object_version, p_fresh object_version,
    p_taken uuid[], p_dropped uuid[], p_reclaim_delay interval
) returns object_version
language plpgsql as $$
declare
    staged boolean := p_fresh.since is not null;
    replica boolean := p_fresh.version_id is not null;
    stored object_version;
    replaced object_version;
    inserted record;
begin
    if replica and not p_fresh.delete_marker then
        stored := find_version(p_fresh.bucket_id, p_fresh.key, p_fresh.version_id);
        if stored.key is not null and (p_fresh.version_id <> null_version() or stored.modified = p_fresh.modified) then
            return restore_content(stored, p_fresh, p_dropped, p_reclaim_delay);
        end if;
    end if;
    if p_versioning <> versioning_enabled() then
        p_fresh := as_successor(p_versioning, p_current, p_fresh);
        replaced := replace_null_version(p_current, p_fresh);
    elsif replica then
        select * into inserted from insert_replica(p_current, p_fresh);
        p_current := inserted.p_current;
        p_fresh := inserted.p_replica;
    else
        p_fresh := as_successor(p_versioning, p_current, p_fresh);
        perform insert_version(p_current, p_fresh);
    end if;
    if cardinality(p_taken) > 0 or cardinality(p_dropped) > 0 then
        perform change_references(p_taken, p_dropped, p_reclaim_delay);
    end if;
    perform note_edits(
        p_fresh.bucket_id, p_fresh.author,
        -- A change counts its rows when it is published.
        p_written => (is_object(p_fresh) and not staged)::integer,
        p_deleted => (p_fresh.delete_marker and not staged)::integer,
        p_objects => case when p_fresh.latest
            then is_object(p_fresh)::integer - is_object(p_current)::integer else 0 end,
        p_versions => is_object(p_fresh)::integer - is_object(replaced)::integer,
        p_bytes => p_fresh.size - coalesce(replaced.size, 0),
        p_metadata_bytes => metadata_size(p_fresh) - metadata_size(replaced),
        p_changed => p_fresh.since,
        p_removed => (p_fresh.latest and is_object(p_current) and not staged)::integer,
        p_removed_old => (
            p_fresh.latest and is_object(p_current) and not staged and is_old(p_current.modified, p_fresh.since)
            and p_fresh.author is distinct from ':lifecycle:')::integer);
    if p_versioning = versioning_enabled() and not replica then
        perform add_unreplicated_version(p_fresh, false);
    end if;
    perform add_write_event(p_fresh, staged, replica);
    return p_fresh;
end $$;

-- Returns p_fresh with the id, the times and the ordinal of the version that follows the current one.
create or replace function as_successor(p_versioning smallint, p_current object_version, p_fresh object_version)
returns object_version language plpgsql as $$
declare
    written timestamptz := coalesce(date_trunc('milliseconds', p_fresh.since), catalogue_clock());
    next_even_ordinal bigint := (p_current.ordinal | 1) + 1;
begin
    if p_versioning = versioning_enabled() then
        -- Each version is later than the one before, so that its ordinal is higher.
        p_fresh.modified := greatest(written, p_current.modified + interval '1 millisecond');
        p_fresh.version_id := p_fresh.commit_id;
        p_fresh.ordinal := greatest(next_even_ordinal, ordinal_of(p_fresh) + (p_current.key is null)::integer);
    else
        -- Replicas keep the time of their original.
        p_fresh.modified := case when p_fresh.version_id is null then greatest(written, p_current.modified)
            else coalesce(p_fresh.modified, catalogue_clock()) end;
        p_fresh.version_id := null_version();
        p_fresh.ordinal := case when p_current.version_id = null_version() then p_current.ordinal
            else coalesce(next_even_ordinal, 1) end;
    end if;
    if p_fresh.since is null then
        p_fresh.since := next_time((select cut from bucket where bucket_id = p_fresh.bucket_id), p_current.since);
    end if;
    p_fresh.latest := true;
    return p_fresh;
end $$;

-- Stores a version beside the others of its key.
create or replace function insert_version(p_current object_version, p_fresh object_version) returns void
language plpgsql as $$
begin
    if p_fresh.latest and p_current.key is not null then
        update object_version set latest = false where bucket_id = p_fresh.bucket_id and key = p_fresh.key and latest;
    end if;
    insert into object_version values (p_fresh.*);
end $$;

-- Stores a version with the id `null`. If the key has one already, that moves to the history and is returned.
create or replace function replace_null_version(p_current object_version, p_fresh object_version)
returns object_version language plpgsql as $$
declare
    replaced object_version;
begin
    if p_current.version_id = null_version() then
        replaced := p_current;
    elsif p_current.key is not null then
        delete from object_version
        where bucket_id = p_fresh.bucket_id and key = p_fresh.key and version_id = null_version() and not latest
        returning * into replaced;
    end if;
    if replaced.key is not null then
        -- Buckets with object lock keep every version, so this should never happen.
        if is_held(replaced, false) then
            raise exception 'a held version of % would be overwritten', p_fresh.key using errcode = 'AN001';
        end if;
        replaced.removed_by := p_fresh.author;
        perform add_to_history(replaced, p_fresh.since);
    end if;
    if p_current.version_id = null_version() then
        perform store_latest(array[p_fresh]);
    else
        perform insert_version(p_current, p_fresh);
    end if;
    return replaced;
end $$;
