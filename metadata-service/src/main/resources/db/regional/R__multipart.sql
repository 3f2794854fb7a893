create or replace function create_upload(
    p_put put, p_upload text, p_checksum_algorithm text, p_checksum_full_object boolean,
    out outcome text, out initiated timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    conditions preconditions := p_put.conditions;
begin
    perform lock_bucket(p_put.bucket_id);
    perform from bucket where bucket_id = p_put.bucket_id and not closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    outcome := 'OK';
    initiated := catalogue_clock();
    insert into upload (
        bucket_id, upload_id, key, initiated, initiated_by, attributes, tags, extras,
        checksum_algorithm, checksum_full_object, if_match, if_none_match, if_unmodified_since)
    values (
        p_put.bucket_id, p_upload, p_put.key, initiated, p_put.initiated_by, p_put.attributes, p_put.tags,
        p_put.extras, p_checksum_algorithm, p_checksum_full_object,
        -- No entity tag is that long, so the cut changes no comparison.
        left(conditions.if_match, 100), left(conditions.if_none_match, 100), conditions.if_unmodified_since);
    perform note_usage(p_put.bucket_id, p_metadata_bytes => metadata_size(p_put.key, p_put.attributes, p_put.tags));
end $$;

create or replace function commit_part(
    p_put put, p_upload text, p_part integer, p_commit_age interval, p_reclaim_delay interval,
    out outcome text, out modified timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    new_blob_id uuid := (p_put.blob).blob_id;
    replaced upload_part;
begin
    perform lock_bucket(p_put.bucket_id), lock_upload(p_put.bucket_id, p_upload, false),
        pg_advisory_xact_lock(hashtextextended(p_upload collate "C", p_part));
    perform from bucket where bucket_id = p_put.bucket_id and not closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    -- The same commit sent again. The part may have been replaced or completed since.
    select born into modified from blob where blob_id = new_blob_id;
    if found then
        perform wait_for_standbys();
        outcome := 'OK';
        return;
    end if;
    perform from upload
    where bucket_id = p_put.bucket_id and upload_id = p_upload and key = p_put.key and completed is null;
    outcome := case when found then check_id_ages(p_put, p_commit_age) else 'NO_SUCH_UPLOAD' end;
    if outcome is not null then
        return;
    end if;
    modified := catalogue_clock();
    if new_blob_id is not null then
        if insert_blobs(array[p_put.blob], array[modified]) = '{}' then
            raise unique_violation using message = format('blob %s belongs to another commit', new_blob_id);
        end if;
    end if;
    delete from upload_part where bucket_id = p_put.bucket_id and upload_id = p_upload and part_number = p_part
    returning * into replaced;
    insert into upload_part (bucket_id, upload_id, part_number, size, blob_id, modified, etag, checksums)
    values (p_put.bucket_id, p_upload, p_part, p_put.size, new_blob_id, modified, p_put.etag, p_put.checksums);
    if replaced.blob_id is not null then
        perform change_references('{}', array[replaced.blob_id], p_reclaim_delay);
    end if;
    perform note_usage(
        p_put.bucket_id, p_pending_bytes => p_put.size - coalesce(replaced.size, 0),
        p_metadata_bytes => row_size() * (replaced.size is null)::integer);
    outcome := 'OK';
end $$;

-- First half of CompleteMultipartUpload: takes the locks that complete_upload needs and returns the upload, with the
-- former answer if it is completed already.
create or replace function begin_completion(
    p_bucket uuid, p_key text, p_upload text,
    out outcome text, out attributes jsonb, out tags jsonb, out checksum_algorithm text,
    out checksum_full_object boolean, out completed timestamptz, out completed_version_id uuid,
    out completed_size bigint, out completed_etag text, out completed_checksums text, out versioned boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
begin
    perform lock_bucket(p_bucket), lock_upload(p_bucket, p_upload, true), lock_key(p_bucket, p_key);
    select b.versioning <> versioning_off() into versioned from bucket b where b.bucket_id = p_bucket and not b.closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    select u.attributes, u.tags, u.checksum_algorithm, u.checksum_full_object, u.completed, u.completed_version_id,
        u.completed_size, u.completed_etag, u.completed_checksums
    into attributes, tags, checksum_algorithm, checksum_full_object, completed, completed_version_id,
        completed_size, completed_etag, completed_checksums
    from upload u where u.bucket_id = p_bucket and u.upload_id = p_upload and u.key = p_key;
    outcome := case when found then 'OK' else 'NO_SUCH_UPLOAD' end;
    if completed is not null then
        perform wait_for_standbys();
    end if;
end $$;

-- Second half, in the same transaction, after the caller has checked the parts. p_original_modified is the time of the
-- original, if the object is a replica.
create or replace function complete_upload(
    p_put put, p_upload text, p_parts integer[], p_original_modified timestamptz, p_reclaim_delay interval,
    out outcome text, out version_id uuid, out modified timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
    present object_version;
    fresh object_version;
    unused uuid[];
    pending bigint;
    metadata bigint;
begin
    select * into b from bucket where bucket_id = p_put.bucket_id;
    perform settle_key(b.bucket_id, p_put.key);
    present := find_version(b.bucket_id, p_put.key, null);
    select attributes, tags, extras into p_put.attributes, p_put.tags, p_put.extras
    from upload where bucket_id = b.bucket_id and upload_id = p_upload;
    if p_original_modified is not null then
        -- The time decides which object from before versioning a replica is, so the check has to see it.
        p_put.extras := p_put.extras || jsonb_build_object('modified', p_original_modified);
    end if;
    outcome := coalesce(
        check_preconditions(present, p_put.conditions), check_replica(b.bucket_id, p_put.key, p_put.extras), 'OK');
    if outcome <> 'OK' then
        return;
    end if;
    select coalesce(array_agg(blob_id) filter (where blob_id is not null and part_number <> all (p_parts)), '{}'),
        coalesce(sum(size), 0), count(*) * row_size() + metadata_size(p_put.key, p_put.attributes, p_put.tags)
    into unused, pending, metadata
    from upload_part where bucket_id = b.bucket_id and upload_id = p_upload;
    insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag, checksums)
    select bucket_id, p_put.commit_id, part_number, sum(size) over (order by part_number) - size, size, blob_id, etag,
        checksums
    from upload_part where bucket_id = b.bucket_id and upload_id = p_upload and part_number = any (p_parts);
    fresh := new_version(p_put);
    fresh.part_count := cardinality(p_parts);
    fresh := place_version(b.versioning, present, fresh, '{}', unused, p_reclaim_delay);
    delete from upload_part where bucket_id = b.bucket_id and upload_id = p_upload;
    update upload set
        completed = fresh.modified, completed_version_id = fresh.version_id, completed_size = p_put.size,
        completed_etag = p_put.etag, completed_checksums = p_put.checksums
    where bucket_id = b.bucket_id and upload_id = p_upload;
    perform note_usage(b.bucket_id, p_pending_bytes => -pending, p_metadata_bytes => -metadata);
    version_id := fresh.version_id;
    modified := fresh.modified;
end $$;

create or replace function abort_upload(
    p_bucket uuid, p_key text, p_upload text, p_reclaim_delay interval, out outcome text
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
begin
    perform lock_bucket(p_bucket), lock_upload(p_bucket, p_upload, true);
    perform from upload u
    where u.bucket_id = p_bucket and u.upload_id = p_upload and u.key = p_key and u.completed is null;
    if found then
        perform drop_upload(p_bucket, p_upload, p_reclaim_delay);
        outcome := 'OK';
    else
        outcome := 'NO_SUCH_UPLOAD';
    end if;
end $$;

create or replace function drop_upload(p_bucket uuid, p_upload text, p_reclaim_delay interval) returns void
language plpgsql as $$
declare
    blobs uuid[];
    pending bigint;
    metadata bigint;
begin
    select coalesce(array_agg(blob_id) filter (where blob_id is not null), '{}'), coalesce(sum(size), 0),
        count(*) * row_size()
    into blobs, pending, metadata
    from upload_part where bucket_id = p_bucket and upload_id = p_upload;
    delete from upload_part where bucket_id = p_bucket and upload_id = p_upload;
    delete from upload where bucket_id = p_bucket and upload_id = p_upload
    returning metadata + metadata_size(key, attributes, tags) into metadata;
    perform change_references('{}', blobs, p_reclaim_delay);
    perform note_usage(p_bucket, p_pending_bytes => -pending, p_metadata_bytes => -metadata);
end $$;
