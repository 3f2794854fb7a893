-- Closes a bucket if it has no version and no delete marker. As in S3, uploads do not keep a bucket: the
-- caller aborts them afterwards. Every commit holds the bucket's lock shared, so it is either finished before or
-- refused afterwards.
--
-- A branch may have delete markers. The caller has found that it inherits no object up to the key p_after, which stays
-- true, because a marker that hides an inherited object is only replaced, never removed.
create or replace function close_bucket(p_bucket uuid, p_after text) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
begin
    perform lock_bucket_exclusively(p_bucket);
    select * into b from bucket where bucket_id = p_bucket and not closed;
    if not found then
        return true;
    elsif b.layered and exists (select from list_layers(p_bucket, null, '', '', p_after, 1, 20000))
            or exists (
                select from object_version
                where bucket_id = p_bucket and latest and (b.base_id is null or not delete_marker)) then
        return false;
    end if;
    perform require_no_dependants(p_bucket);
    if b.base_id is not null then
        perform discard_bucket(p_bucket);
    end if;
    delete from snapshot_schedule where bucket_id = p_bucket;
    update bucket set closed = true where bucket_id = p_bucket;
    return true;
end $$;

-- Aborts pending uploads of a closed bucket until they had p_parts parts together, so that the transaction is short
-- however many uploads the bucket has. Returns false if there was none. Blobs are locked per upload, so a deadlock with
-- note_broken_shards is possible; callers repeat the transaction.
create or replace function abort_uploads(p_bucket uuid, p_reclaim_delay interval, p_parts integer) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    pending record;
    parts bigint := 0;
    aborted boolean := false;
begin
    for pending in
        select key, upload_id from upload
        where bucket_id = p_bucket and completed is null order by key, upload_id limit 500
    loop
        parts := parts + (
            select count(*) from upload_part where bucket_id = p_bucket and upload_id = pending.upload_id);
        perform abort_upload(p_bucket, pending.key, pending.upload_id, p_reclaim_delay);
        aborted := true;
        exit when parts >= p_parts;
    end loop;
    return aborted;
end $$;

-- Whether another store has sent replicas to this bucket recently.
create or replace function receives_replicas(p_bucket uuid) returns boolean
language sql stable
as $$
    select exists (
        select from bucket where bucket_id = p_bucket and replica_received > now() - interval '5 minutes')
$$;

-- Waits for the running commits, so that each one sees a single setting.
create or replace function set_versioning(p_bucket uuid, p_versioning smallint) returns boolean
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
begin
    perform lock_bucket_exclusively(p_bucket);
    if p_versioning <> versioning_off()
        and exists (select from bucket where bucket_id = p_bucket and base_id is not null) then
        perform refuse('INVALID_BUCKET_STATE', 'a branch cannot have versioning; its history keeps earlier objects');
    elsif p_versioning = versioning_enabled()
            and exists (select from bucket
                where bucket_id = p_bucket and change_id is not null and versioning <> versioning_enabled()) then
        -- Its staged rows have the id of the null version, which they could not keep.
        perform refuse('CONFLICT',
            'a restore or a merge of the bucket is running: enable versioning when it has ended');
    end if;
    update bucket set versioning = p_versioning where bucket_id = p_bucket and not closed;
    return found;
end $$;
