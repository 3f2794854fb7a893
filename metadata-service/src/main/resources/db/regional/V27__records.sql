-- The records that the functions for writes take. SqlRecord lists their attributes for Java.

-- The conditional headers of a request.
create type preconditions as (
    if_match text,
    if_none_match text,
    if_modified_since timestamptz,
    if_unmodified_since timestamptz
);

-- Shards that are on the drives, and not yet in the catalogue. Most attributes are columns of `blob`.
create type new_blob as (
    blob_id uuid,
    length bigint,
    data smallint,
    parity smallint,
    unit_bytes integer,
    placement bytea,
    sha256 bytea,
    -- The slots whose shards have ids that are not derived from blob_id.
    strays bytea,
    needs_repair boolean,
    -- The earliest and the latest time in the ids of the shards.
    oldest timestamptz,
    newest timestamptz
);

-- What a client writes: an object, a part, the target of a copy, or an upload.
create type put as (
    bucket_id uuid,
    key text,
    commit_id uuid,
    -- The time in commit_id.
    created timestamptz,
    written_by uuid,
    conditions preconditions,
    -- Null if the put brings no bytes.
    blob new_blob,
    size bigint,
    etag text,
    checksums jsonb,
    attributes jsonb,
    tags jsonb,
    -- Rare columns of object_version by name, such as the retention, and what check_replica needs to know.
    extras jsonb
);

create type put_result as (outcome text, version_id uuid, modified timestamptz, versioned boolean);

create type copy_source as (
    bucket_id uuid,
    -- The name of a snapshot, or a time. Null: the present.
    at text,
    key text,
    version_id uuid,
    conditions preconditions,
    -- Whether the copy has those of the source instead of those of the put.
    keeps_attributes boolean,
    keeps_tags boolean
);

create type deletion as (
    bucket_id uuid,
    key text,
    -- The version to delete for good, if the client names one.
    version_id uuid,
    bypass_governance boolean,
    if_match text,
    if_unmodified_since timestamptz,
    if_size bigint,
    -- The id of the delete marker, if one is added.
    marker_id uuid,
    -- Of the replica of a delete marker: the time of the original, and whether it returns if it was deleted for good.
    original_modified timestamptz,
    restores boolean
);

-- Before version 24, which brought lease_versions, these functions had other parameters, results or rules. The
-- repeatable migrations create them again. Later databases keep theirs for the services of the earlier release.
do $$
declare
    former regprocedure;
begin
    for former in
        select oid from pg_proc
        where to_regproc('lease_versions') is null
            and pronamespace = (select oid from pg_namespace where nspname = current_schema())
            and proname = any ('{
                abort_next_upload, add_existing_versions, add_unreplicated_version, advance_change, check_replica,
                close_bucket, commit_objects, commit_part, complete_replication, complete_upload, copy_object,
                count_difference, create_staging_bucket, create_upload, delete_object, delete_objects, describe_parts,
                differences_of, expire_history, fail_replication, first_blob, forget_shards, held_times,
                is_stored_replica, lease_unreplicated_versions, list_uploads, list_versions, merge_replica, note_usage,
                pause_replication, preview_change, put_object_acl, remove_version_references, replace_shards,
                start_change, start_replication, stop_replication, store_settings, tag_object, with_content}')
    loop
        execute format('drop function %s', former);
    end loop;
end $$;
