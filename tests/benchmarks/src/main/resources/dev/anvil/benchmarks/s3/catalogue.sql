-- Generates a large regional catalogue: `call pg_temp.generate_catalogue(20000000)`.
--
--   bucket      rows   shape
--   events      50 %   one folder, written in the order of its keys
--   photos      30 %   997 customers who write in turn; `editor` has overwritten every 20th photo two hours ago
--   documents   10 %   four versions of each key
--   one-key      5 %   versions of a single key
--   markers      5 %   delete markers before the first live key
--
-- The rows repeat a real object with the key template-BUCKET. Each version has a blob of its own, but that names the
-- shards of the template, so reads, the census and the audit find them. Spare references keep a deletion from
-- reclaiming these shards. Do not drain, rebalance or lose a drive: that would handle them once for each blob.
-- Such a placement needs its full form, which is 14 bytes a shard larger than that of an ordinary blob.

-- A UUIDv7. Its random part is a hash, so that a version and its blob can be inserted separately.
create function pg_temp.id_at(p_millis bigint, p_seed bigint) returns uuid language sql immutable as $$
    select encode(
        int8send((p_millis << 16) | 0x7000) || int8send((hashint8extended(p_millis, p_seed) | (1::bigint << 63))
            & ~(1::bigint << 62)), 'hex')::uuid
$$;

create function pg_temp.key_of(p_bucket text, n integer) returns text language sql stable as $$
    select case p_bucket
        when 'events' then 'production-eu-west-checkout-' || 1000000000 + n || '.json.gz'
        when 'photos' then 'customers/' || 1000 + n % 997 || '/albums/' || 10000 + n / 500000 || '/originals/IMG_'
            || 1000000000 + n || '.jpg'
        when 'documents' then 'departments/' || 100000 + n / 4000 || '/reports/report-' || 1000000000 + n / 4 || '.pdf'
        when 'one-key' then 'state.json'
        else 'job-' || 1000000000 + n || '.tmp' end
$$;

-- Inserts the rows p_from to p_to of a bucket with p_rows. Row n was written at the millisecond p_start + n.
create procedure pg_temp.add_versions(
    p_bucket text, t object_version, p_rows integer, p_from integer, p_to integer, p_start bigint
) language plpgsql as $$
declare
    marker constant boolean := p_bucket = 'markers';
    versioned constant boolean := p_bucket not in ('events', 'photos');
    versions constant integer := case p_bucket when 'documents' then 4 when 'one-key' then p_rows else 1 end;
    editor constant text := split_part(t.author, ':', 1) || ':editor:AKIAGENERATEDEDITOR0';
    edit constant timestamptz := date_trunc('second', t.since) - interval '2 hours';
    b blob := (select blob from blob where blob_id = t.blob_id);
    old object_version;
    history object_version[];
begin
    b.placement := full_placement(b.blob_id, b.placement);
    insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement, sha256)
    select id, b.length, to_timestamp((p_start + n) / 1000), 2, b.unit_bytes, b.data, b.parity,
        b.state, b.placement, b.sha256
    from (
        select n, pg_temp.id_at(p_start + n, generate_series(1, 1 + (p_bucket = 'photos' and n % 20 = 0)::integer))
        from generate_series(p_from, p_to) as n where not marker) as current_and_overwritten (n, id);

    if marker then
        t := delete_marker_of(t.bucket_id, t.key, t.commit_id, t.author);
    end if;
    insert into object_version (
        bucket_id, key, version_id, commit_id, blob_id, ordinal, latest, modified, since, author, size, part_count,
        delete_marker, copied, etag, checksums, attributes)
    select t.bucket_id, pg_temp.key_of(p_bucket, n), case when versioned then id else null_version() end, id,
        case when not marker then pg_temp.id_at(p_start + n, 1) end,
        case when versioned then ((p_start + n) << 20) + (n % versions = 0)::integer else 1 end,
        n % versions = versions - 1 or n = p_rows - 1, coalesce(edited, written), coalesce(edited, written),
        case when edited is null then t.author else editor end, t.size, 0, marker, false, t.etag, t.checksums,
        t.attributes
    from generate_series(p_from, p_to) as n, lateral (
        select pg_temp.id_at(p_start + n, 4) as id, to_timestamp((p_start + n) / 1000::float8) as written,
            case when p_bucket = 'photos' and n % 20 = 0 then edit end as edited) as derived;
    t.key := pg_temp.key_of(p_bucket, p_from);
    perform note_usage(
        t.bucket_id, count(*) filter (where n % versions = 0 and not marker), count(*), count(*) * t.size, 0,
        count(*) * metadata_size(t))
    from generate_series(p_from, p_to) as n;

    if p_bucket = 'photos' then
        old := t;
        old.removed_by := editor;
        for n in p_from .. p_to by 20 loop
            old.key := pg_temp.key_of(p_bucket, n);
            old.blob_id := pg_temp.id_at(p_start + n, 2);
            old.commit_id := pg_temp.id_at(p_start + n, 3);
            old.since := to_timestamp((p_start + n) / 1000);
            old.modified := old.since;
            history := history || old;
        end loop;
        insert into object_history (bucket_id, since, until, key, version)
        select h.bucket_id, h.since, edit, h.key, h from unnest(history) as h;
        perform note_history(t.bucket_id, false, count(*) * t.size, count(*) * metadata_size(t)),
            note_edits(t.bucket_id, editor, edit, count(*)::integer)
        from generate_series(p_from, p_to, 20);
    end if;
end $$;

create procedure pg_temp.generate_catalogue(p_objects bigint) language plpgsql as $$
declare
    batch constant integer := 50000;
    began constant timestamptz := now() - interval '30 days';
    start bigint := extract(epoch from began) * 1000;
    shape record;
begin
    -- The planner then removes the cases of the other buckets.
    set plan_cache_mode = force_custom_plan;
    for shape in
        select name, (p_objects * percent / 100)::integer as total, o::object_version as template
        from (values ('events', 50), ('photos', 30), ('documents', 10), ('one-key', 5), ('markers', 5))
            as shares (name, percent)
        join object_version o on key = 'template-' || name
        order by percent desc, name
    loop
        update bucket set history_from = began where bucket_id = (shape.template).bucket_id;
        update blob set refs = refs + 1 where blob_id = (shape.template).blob_id;
        for done in 0 .. shape.total - 1 by batch loop
            commit;
            call pg_temp.add_versions(
                shape.name, shape.template, shape.total, done, least(done + batch, shape.total) - 1, start);
        end loop;
        start := start + shape.total;
    end loop;
    -- The census expects no blobs with old ids.
    update census_range set topology = null;
end $$;
