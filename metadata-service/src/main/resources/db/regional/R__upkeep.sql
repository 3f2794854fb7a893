-- Adds up to p_limit rows of usage_delta to bucket_usage and returns their number. Several services may do so at the
-- same time.
create or replace function fold_usage(p_limit integer) returns integer
language plpgsql as $$
declare
    -- Clients can invent names of sessions without limit. Further authors of a minute count as unknown.
    most_authors constant integer := 100;
    folded integer;
begin
    with taken as (
        delete from usage_delta
        where ctid = any (array(select ctid from usage_delta limit p_limit for update skip locked))
        returning *
    ), counted as (
        -- Discarded buckets have no usage, and that of staged rows is in bucket_change.
        select * from taken where bucket_id in (
            select bucket_id from bucket
            where bucket_id = any (array(select distinct bucket_id from taken)) and not discarded)
    ), added as (
        insert into bucket_usage as u (
            bucket_id, objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes, metadata_bytes,
            history_metadata_bytes, changed)
        select bucket_id, sum(objects), sum(versions), sum(bytes), sum(pending_bytes), sum(history_bytes),
            sum(snapshot_bytes), sum(metadata_bytes), sum(history_metadata_bytes), max(changed)
        from counted group by bucket_id order by bucket_id
        on conflict (bucket_id) do update set
            objects = u.objects + excluded.objects,
            versions = u.versions + excluded.versions,
            bytes = u.bytes + excluded.bytes,
            pending_bytes = u.pending_bytes + excluded.pending_bytes,
            history_bytes = u.history_bytes + excluded.history_bytes,
            snapshot_bytes = u.snapshot_bytes + excluded.snapshot_bytes,
            metadata_bytes = u.metadata_bytes + excluded.metadata_bytes,
            history_metadata_bytes = u.history_metadata_bytes + excluded.history_metadata_bytes,
            changed = greatest(u.changed, excluded.changed)
    ), removals as (
        insert into removal_count as r
        select bucket_id, date_trunc('minute', changed), min(coalesce(first_changed, changed)), sum(removed),
            sum(removed_old)
        from counted where removed + removed_old > 0 group by 1, 2 order by 1, 2
        on conflict (bucket_id, minute) do update set
            first_change = least(r.first_change, excluded.first_change), objects = r.objects + excluded.objects,
            old_objects = r.old_objects + excluded.old_objects
    ), by_author as (
        select bucket_id, date_trunc('minute', first_changed) as minute, coalesce(author, '') as author,
            min(first_changed) as first_change, max(changed) as last_change,
            sum(written) as written, sum(deleted) as deleted, sum(removed) as removed
        from counted where first_changed is not null group by 1, 2, 3
    ), ranked as (
        select a.*, a.author = any (known.authors) or cardinality(known.authors) + row_number() over (
            partition by bucket_id, minute order by written + deleted desc) <= most_authors as named
        from by_author a, lateral (
            select coalesce(array_agg(e.author), '{}') as authors from edit_count e
            where e.bucket_id = a.bucket_id and e.minute = a.minute) as known
    ), edits as (
        insert into edit_count as e
        select bucket_id, minute, case when named then author else '' end, min(first_change), max(last_change),
            sum(written), sum(deleted), sum(removed)
        from ranked group by 1, 2, 3 order by 1, 2, 3
        on conflict (bucket_id, minute, author) do update set
            first_change = least(e.first_change, excluded.first_change),
            last_change = greatest(e.last_change, excluded.last_change),
            written = e.written + excluded.written, deleted = e.deleted + excluded.deleted,
            removed = e.removed + excluded.removed
    )
    select count(*) into folded from taken;
    if folded > 0 then
        update catalogue set changed = clock_timestamp() where only_row;
    end if;
    return folded;
end $$;

-- Deletes what is remembered of commits that are older than p_memory: rule C refuses them if they are sent again.
create or replace function forget_commits(p_memory interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    before timestamptz := clock_timestamp() - p_memory;
    forgotten integer;
    more integer;
begin
    delete from blob where blob_id = any (array(
        select blob_id from blob where state = blob_forgotten() and born < before
        order by born limit p_limit for update skip locked));
    get diagnostics forgotten = row_count;
    delete from spent_commit where commit_id = any (array(
        select commit_id from spent_commit where spent < before order by spent limit p_limit for update skip locked));
    get diagnostics more = row_count;
    forgotten := greatest(forgotten, more);
    delete from upload using (
        select bucket_id, upload_id from upload
        where completed is not null and completed < before order by completed limit p_limit for update skip locked
    ) as past
    where upload.bucket_id = past.bucket_id and upload.upload_id = past.upload_id;
    get diagnostics more = row_count;
    return greatest(forgotten, more);
end $$;

-- Repeats the reclaim tasks of blobs that have been dead for long. A task may be cancelled or lost, and the sweep skips
-- shards that the catalogue knows. Kept blobs get no task, but a new time as well, so that the next call skips them.
create or replace function reclaim_overdue_blobs(p_overdue interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    late uuid[] := array(
        select blob_id from blob where state = blob_dead() and dead_at < now() - p_overdue
        order by dead_at limit p_limit for no key update skip locked);
begin
    update blob set dead_at = clock_timestamp() where blob_id = any (late);
    insert into outbox (type, subject, due)
    select task_type('RECLAIM_BLOB'), id::text, clock_timestamp() from unnest(late) as id
    where (select blob_id from kept_blob where blob_id = id) is null;
    return cardinality(late);
end $$;

-- Forgets that versions were deleted for good.
create or replace function forget_deleted_versions(p_memory interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    forgotten integer;
begin
    delete from deleted_version d using (
        select bucket_id, version_id, key from deleted_version
        where deleted < now() - p_memory order by deleted limit p_limit for update skip locked
    ) as past
    where d.bucket_id = past.bucket_id and d.version_id = past.version_id and d.key = past.key;
    get diagnostics forgotten = row_count;
    return forgotten;
end $$;

-- Drives remember the highest epoch that they have seen. A lower one reveals a restored catalogue. The epoch counts the
-- rounds of the upkeep, but is written only if another transaction has followed its last change. It then catches up
-- with the p_rounds for which the caller has seen p_known, unless a restore or another caller has changed it.
create or replace function advance_epoch(p_known bigint, p_rounds bigint) returns bigint language sql as $$
    update catalogue set
        epoch = epoch + case when epoch = p_known then p_rounds else 1 end,
        advanced_by = pg_current_xact_id()::text::bigint
    where p_known = 0 or pg_snapshot_xmax(pg_current_snapshot())::text::bigint <> advanced_by + 1;
    select epoch from catalogue
$$;
