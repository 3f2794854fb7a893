-- How the row of a version is built and stored. Functions pass whole rows, so a new column is added only here.

-- Stores rows as the latest ones of their keys, in place of the present ones. The caller holds the locks of the keys, and
-- adds the replaced rows to the history.
create or replace function store_latest(p_rows object_version[]) returns void language plpgsql as $$
begin
    insert into object_version select * from unnest(p_rows)
    on conflict (bucket_id, key) where latest do update set
        version_id = excluded.version_id, commit_id = excluded.commit_id, origin = excluded.origin,
        ordinal = excluded.ordinal, modified = excluded.modified, since = excluded.since,
        written_by = excluded.written_by, delete_marker = excluded.delete_marker, copied = excluded.copied,
        blob_id = excluded.blob_id, part_count = excluded.part_count, size = excluded.size, etag = excluded.etag,
        checksums = excluded.checksums, encryption = excluded.encryption, attributes = excluded.attributes,
        tags = excluded.tags, tags_changed = excluded.tags_changed,
        legal_hold = excluded.legal_hold, legal_hold_changed = excluded.legal_hold_changed,
        retention_mode = excluded.retention_mode, retain_until = excluded.retain_until,
        retention_changed = excluded.retention_changed;
end $$;
