create or replace function create_upload(
    p_bucket uuid, p_key text, p_upload text, p_initiated_by uuid, p_attributes jsonb, p_tags jsonb,
    p_checksum_algorithm text, p_checksum_full_object boolean, p_extras jsonb,
    out outcome text, out initiated timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
begin
    perform lock_bucket(p_bucket);
    perform from bucket b where b.bucket_id = p_bucket and not b.closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    outcome := 'OK';
    initiated := catalogue_clock();
    insert into upload (
        bucket_id, upload_id, key, initiated, initiated_by, attributes, tags, checksum_algorithm, checksum_full_object,
        extras)
    values (
        p_bucket, p_upload, p_key, initiated, p_initiated_by, p_attributes, p_tags, p_checksum_algorithm,
        p_checksum_full_object, p_extras);
    perform note_usage(p_bucket, 0, 0, 0, 0, metadata_size(p_key, p_attributes, p_tags));
end $$;

drop function if exists commit_part(
    uuid, text, text, integer, bigint, text, jsonb, uuid, bigint, smallint, smallint, integer, bytea, bytea, boolean,
    timestamptz, timestamptz, interval, interval);
create or replace function commit_part(
    p_bucket uuid, p_key text, p_upload text, p_part integer, p_size bigint, p_etag text, p_checksums jsonb,
    p_blob uuid, p_length bigint, p_data smallint, p_parity smallint, p_unit_bytes integer, p_placement bytea,
    p_strays bytea, p_repair boolean, p_oldest timestamptz, p_newest timestamptz, p_commit_age interval,
    p_reclaim_delay interval, p_sha256 bytea default null,
    out outcome text, out modified timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    replaced upload_part;
begin
    perform lock_bucket(p_bucket), lock_upload(p_bucket, p_upload, false),
        pg_advisory_xact_lock(hashtextextended(p_upload collate "C", p_part));
    perform from bucket b where b.bucket_id = p_bucket and not b.closed;
    if not found then
        outcome := 'NO_SUCH_BUCKET';
        return;
    end if;
    -- The same commit sent again. The part may have been replaced or completed since.
    select b.born into modified from blob b where b.blob_id = p_blob;
    if found then
        perform wait_for_standbys();
        outcome := 'OK';
        return;
    end if;
    perform from upload u
    where u.bucket_id = p_bucket and u.upload_id = p_upload and u.key = p_key and u.completed is null;
    if not found then
        outcome := 'NO_SUCH_UPLOAD';
        return;
    end if;
    outcome := check_id_ages(p_oldest, p_newest, p_commit_age);
    if outcome is not null then
        return;
    end if;
    modified := catalogue_clock();
    if p_blob is not null then
        if p_blob < late_blob_bound(now()) then
            insert into changed_blob (blob_id) values (p_blob);
        end if;
        insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement, sha256)
        values (p_blob, p_length, modified, 1, p_unit_bytes, p_data, p_parity, 1, p_placement, p_sha256);
        if p_strays is not null then
            perform record_stray_shards(p_blob, p_strays);
        end if;
    end if;
    select * into replaced from upload_part p
    where p.bucket_id = p_bucket and p.upload_id = p_upload and p.part_number = p_part;
    if found then
        update upload_part p set
            size = p_size, blob_id = p_blob, modified = commit_part.modified, etag = p_etag, checksums = p_checksums
        where p.bucket_id = p_bucket and p.upload_id = p_upload and p.part_number = p_part;
        if replaced.blob_id is not null then
            perform change_references('{}', array[replaced.blob_id], p_reclaim_delay);
        end if;
    else
        insert into upload_part (bucket_id, upload_id, part_number, size, blob_id, modified, etag, checksums)
        values (p_bucket, p_upload, p_part, p_size, p_blob, modified, p_etag, p_checksums);
    end if;
    if p_repair then
        insert into outbox (type, subject, due) values (task_type('REPAIR_BLOB'), p_blob::text, clock_timestamp());
    end if;
    perform note_usage(
        p_bucket, 0, 0, 0, p_size - coalesce(replaced.size, 0), row_size() * (replaced.size is null)::integer);
    outcome := 'OK';
end $$;

-- First half of CompleteMultipartUpload: takes the locks that complete_upload needs and returns the upload, with the
-- former answer if it is completed already.
create or replace function begin_completion(
    p_bucket uuid, p_key text, p_upload text,
    out outcome text, out attributes jsonb, out tags jsonb, out checksum_algorithm text,
    out checksum_full_object boolean, out completed timestamptz, out completed_version_id uuid,
    out completed_size bigint, out completed_etag text, out completed_checksums jsonb, out versioned boolean
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
begin
    perform lock_bucket(p_bucket), lock_upload(p_bucket, p_upload, true), lock_key(p_bucket, p_key);
    select b.versioning <> 0 into versioned from bucket b where b.bucket_id = p_bucket and not b.closed;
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
drop function if exists complete_upload(
    uuid, text, text, uuid, integer[], bigint, text, jsonb, uuid, text, text, interval);
drop function if exists complete_upload(
    uuid, text, text, uuid, integer[], bigint, text, jsonb, uuid, text, text, interval, timestamptz);
create or replace function complete_upload(
    p_bucket uuid, p_key text, p_upload text, p_commit uuid, p_parts integer[], p_size bigint, p_etag text,
    p_checksums jsonb, p_written_by uuid, p_if_match text, p_if_none_match text,
    p_if_unmodified_since timestamptz, p_reclaim_delay interval, p_original_modified timestamptz,
    out outcome text, out version_id uuid, out modified timestamptz
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    versioning smallint;
    present object_version;
    fresh object_version;
    unused uuid[];
    extras jsonb;
    pending bigint;
    metadata bigint;
begin
    select b.versioning into versioning from bucket b where b.bucket_id = p_bucket;
    perform settle_key(p_bucket, p_key);
    select * into present from object_version o where o.bucket_id = p_bucket and o.key = p_key and o.latest;
    select u.key, u.attributes, u.tags, u.extras into fresh.key, fresh.attributes, fresh.tags, extras
    from upload u where u.bucket_id = p_bucket and u.upload_id = p_upload;
    if p_original_modified is not null then
        -- The time decides which object from before versioning a replica is, so the check has to see it.
        extras := extras || jsonb_build_object('modified', p_original_modified);
    end if;
    outcome := coalesce(
        check_preconditions(
            present.key is not null and not present.delete_marker, present.etag, present.modified, present.size,
            p_if_match, p_if_none_match, null, p_if_unmodified_since, null),
        check_replica(p_bucket, p_key, extras),
        'OK');
    if outcome <> 'OK' then
        return;
    end if;
    select coalesce(array_agg(p.blob_id) filter (where p.blob_id is not null and p.part_number <> all (p_parts)), '{}'),
        coalesce(sum(p.size), 0), count(*) * row_size() + metadata_size(fresh.key, fresh.attributes, fresh.tags)
    into unused, pending, metadata
    from upload_part p where p.bucket_id = p_bucket and p.upload_id = p_upload;
    insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag, checksums)
    select p_bucket, p_commit, p.part_number,
        sum(p.size) over (order by p.part_number) - p.size, p.size, p.blob_id, p.etag, p.checksums
    from upload_part p
    where p.bucket_id = p_bucket and p.upload_id = p_upload and p.part_number = any (p_parts);
    fresh.bucket_id := p_bucket;
    fresh.commit_id := p_commit;
    fresh.written_by := p_written_by;
    fresh.size := p_size;
    fresh.part_count := cardinality(p_parts);
    fresh.delete_marker := false;
    fresh.copied := false;
    fresh.etag := p_etag;
    fresh.checksums := p_checksums;
    if extras is not null then
        fresh := jsonb_populate_record(fresh, extras);
    end if;
    fresh := place_version(versioning, present, fresh, '{}', unused, p_reclaim_delay);
    delete from upload_part p where p.bucket_id = p_bucket and p.upload_id = p_upload;
    update upload u set
        completed = fresh.modified, completed_version_id = fresh.version_id, completed_size = p_size,
        completed_etag = p_etag, completed_checksums = p_checksums
    where u.bucket_id = p_bucket and u.upload_id = p_upload;
    perform note_usage(p_bucket, 0, 0, 0, -pending, -metadata);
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
    perform note_usage(p_bucket, 0, 0, 0, -pending, -metadata);
end $$;
