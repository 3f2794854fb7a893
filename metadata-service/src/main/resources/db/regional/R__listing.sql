-- Listings. Keys are read from an index in byte order. A common prefix is returned once and the keys below it are
-- skipped by seeking, so that the cost of a page depends on its entries. U+0000 cannot occur in a key, so the keys
-- after x are those from x followed by U+0001: every lower bound below is inclusive.

-- The least text that is greater than every text with this prefix. UTF-8 sorts by code point, so the last character is
-- incremented, past the surrogates, which are no characters.
create or replace function after_prefix(p_prefix text) returns text language plpgsql immutable parallel safe as $$
declare
    kept text := p_prefix;
    last integer;
begin
    while kept <> '' loop
        last := ascii(right(kept, 1));
        kept := left(kept, -1);
        if last = 55295 then
            return kept || chr(57344);
        elsif last < 1114111 then
            return kept || chr(last + 1);
        end if;
    end loop;
    -- Every character was the greatest one: greater than all keys, which have at most 1024 bytes.
    return repeat(chr(1114111), 257);
end $$;

-- The part of the key up to and including the first delimiter after the prefix; null if there is none.
create or replace function common_prefix(p_key text, p_prefix text, p_delimiter text) returns text
language plpgsql immutable parallel safe as $$
declare
    at integer;
begin
    if p_delimiter = '' or not starts_with(p_key, p_prefix) then
        return null;
    end if;
    at := strpos(substr(p_key, length(p_prefix) + 1), p_delimiter);
    if at = 0 then
        return null;
    end if;
    return left(p_key, length(p_prefix) + at - 1 + length(p_delimiter));
end $$;

-- If a page ends among the deleted keys below a common prefix that is not listed yet, the key in its last row is
-- followed by this suffix: the next page continues after this key instead of after the common prefix. It consists of
-- U+10FFFF, which is no character, and U+0001, so that no text of a client ends with it by chance.
create or replace function within_prefix() returns text language sql immutable parallel safe
as $$ select chr(1114111) || chr(1) || chr(1114111) || chr(1) || chr(1114111) $$;

-- The value of p_after for the page that follows a key or a common prefix.
create or replace function continuation_after(p_key text, p_within_prefix boolean) returns text
language sql immutable parallel safe
as $$
    select p_key || case
        when p_within_prefix then within_prefix()
        when right(p_key, length(within_prefix())) = within_prefix() then chr(1)
        else '' end
$$;

-- The least key of the page that follows p_after. If p_after is a common prefix or a key below one, all keys below it
-- are skipped.
create or replace function page_start(p_prefix text, p_delimiter text, p_after text) returns text
language plpgsql immutable parallel safe as $$
declare
    start text collate "C" := case when p_after = '' then '' else p_after || chr(1) end;
    common text := common_prefix(p_after, p_prefix, p_delimiter);
begin
    if right(p_after, length(within_prefix())) = within_prefix() then
        start := left(p_after, -length(within_prefix())) || chr(1);
    elsif common is not null then
        start := after_prefix(common);
    end if;
    return greatest(start, p_prefix collate "C");
end $$;

-- ListObjects. kind: 0 an object, 1 a common prefix, 2 the end of a page that another one follows, with the value of
-- p_after for it.
--
-- Delete markers are not listed. A page ends after p_scan of them, even if it is empty then.
--
-- There are two ways to read on, and one statement has both. While common prefixes follow each other, each step of the
-- recursion reads some keys and the next one seeks past all keys below the last common prefix. One statement does all
-- steps, since most of the cost is in starting one. A seek costs as much as about ten keys. So a step looks far ahead
-- where few keys are below a prefix. Where there are many it reads one key, and looks ahead again after some steps,
-- which an `ahead` below zero counts. After a row of keys without a common prefix, keys are read as they come.
create or replace function list_objects(
    p_bucket uuid, p_prefix text, p_delimiter text, p_after text, p_limit integer, p_scan integer
) returns table (
    kind integer, key text, version_id uuid, size bigint, etag text, modified timestamptz, checksums jsonb,
    storage_class text
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
set jit = off as $$
#variable_conflict use_column
declare
    start text collate "C" := page_start(p_prefix, p_delimiter, p_after);
    beyond text collate "C" := after_prefix(p_prefix);
    behind text collate "C" := after_prefix(p_delimiter);
    skipped integer := length(p_prefix);
    width integer := length(p_delimiter);
    walking boolean := p_delimiter <> '';
    enough_without constant integer := 16;
    without_prefix integer := 0;
    first_look constant integer := 4;
    blind_looks constant integer := 31;
    longest_look constant integer := 64;
    known text;
    more boolean := p_limit > 0;
    o record;
    last text;
    found_entries integer := 0;
    passed_over integer := 0;
begin
    if exists (select from bucket b where b.bucket_id = p_bucket and (b.layered or b.closed)) then
        return query select * from list_layers(p_bucket, null, p_prefix, p_delimiter, p_after, p_limit, p_scan);
        return;
    end if;
    while more loop
        more := false;
        for o in
            with recursive walk (
                key, at, version_id, size, etag, modified, checksums, attributes, marker, position, ahead
            ) as (
                select null::text collate "C", 0, null::uuid, null::bigint, null::text, null::timestamptz, null::jsonb,
                    null::jsonb, null::boolean, start, first_look
                where walking
                union all
                -- The next step continues after the last key of this one.
                select v.key, v.at, v.version_id, v.size, v.etag, v.modified, v.checksums, v.attributes, v.marker,
                    case
                        when v.follower is not null then null
                        when v.at > 0 and (not v.marker or starts_with(v.key, v.alive))
                            then left(v.key, skipped + v.at - 1) || behind
                        else v.key || chr(1)
                    end,
                    case
                        when v.follower is not null then null
                        when walk.ahead = -1 then first_look
                        when walk.ahead < 0 then walk.ahead + 1
                        when v.at = 0 or not starts_with(v.first, left(v.key, skipped + v.at - 1 + width))
                            then least(walk.ahead * 4, longest_look)
                        when walk.ahead <= first_look then -blind_looks
                        else walk.ahead / 4
                    end
                from walk
                cross join lateral (
                    select n.key, d.at, n.version_id, n.size, n.etag, n.modified, n.checksums, n.attributes,
                        n.delete_marker as marker, first_value(n.key) over () as first, lead(n.key) over () as follower,
                        -- The last common prefix that has a key in this look.
                        max(case when d.at > 0 and not n.delete_marker
                            then left(n.key, skipped + d.at - 1 + width) end) over () as alive
                    from (
                        select * from object_version n
                        where n.bucket_id = p_bucket and n.latest and n.key >= walk.position and n.key < beyond
                        order by n.key limit greatest(walk.ahead, 1)) n
                    cross join lateral (
                        select strpos(substr(n.key, skipped + 1), p_delimiter) as at offset 0) d) v
                where walk.position is not null
            )
            select w.key, w.at, w.version_id, w.size, w.etag, w.modified, w.checksums,
                w.attributes ->> 'storageClass' as class, w.marker
            from walk w where w.key is not null
            union all
            (select n.key, case when width > 0 then strpos(substr(n.key, skipped + 1), p_delimiter) else 0 end,
                n.version_id, n.size, n.etag, n.modified, n.checksums, n.attributes ->> 'storageClass', n.delete_marker
            from object_version n
            where not walking and n.bucket_id = p_bucket and n.latest and n.key >= start and n.key < beyond
            order by n.key)
        loop
            if o.at > 0 and known is not null and starts_with(o.key, known) then
                continue;
            end if;
            without_prefix := case when o.at = 0 or o.marker then without_prefix + 1 else 0 end;
            if o.marker then
                passed_over := passed_over + 1;
                if passed_over >= p_scan then
                    kind := 2;
                    key := continuation_after(o.key, o.at > 0);
                    return next;
                    return;
                end if;
            elsif found_entries = p_limit then
                kind := 2;
                key := continuation_after(last, false);
                return next;
                return;
            else
                found_entries := found_entries + 1;
                kind := (o.at > 0)::integer;
                key := case when o.at > 0 then left(o.key, skipped + o.at - 1 + width) else o.key end;
                version_id := o.version_id;
                size := o.size;
                etag := o.etag;
                modified := o.modified;
                checksums := o.checksums;
                storage_class := o.class;
                return next;
                last := key;
                known := case when o.at > 0 then key end;
                if o.at > 0 and not walking then
                    start := left(o.key, skipped + o.at - 1) || behind;
                    walking := true;
                    more := true;
                    exit;
                end if;
            end if;
            if walking and without_prefix > enough_without then
                start := o.key || chr(1);
                walking := false;
                more := true;
                exit;
            end if;
        end loop;
    end loop;
end $$;

-- Apart from packed_object, because PostgreSQL does not inline a function with a subquery.
create or replace function packed_checksums(p_checksums jsonb) returns text language sql stable parallel safe as $$
    select concat_ws(chr(1), string_agg(c ->> 'algorithm', ','), bool_or(c ? 'parts'))
    from jsonb_array_elements(p_checksums) c
$$;

create or replace function packed_object(
    p_key text, p_version uuid, p_size bigint, p_modified timestamptz, p_etag text, p_attributes jsonb,
    p_checksums jsonb
) returns bytea language sql stable parallel safe as $$
    select uuid_send(p_version) || int8send(p_size) || timestamptz_send(p_modified) || textsend(concat_ws(
        chr(1), p_etag, coalesce(p_attributes ->> 'storageClass', ''),
        case when jsonb_array_length(p_checksums) > 1 then packed_checksums(p_checksums)
            when p_checksums -> 0 ? 'parts' then (p_checksums -> 0 ->> 'algorithm') || chr(1) || 't'
            else coalesce((p_checksums -> 0 ->> 'algorithm') || chr(1), chr(1)) end,
        p_key)) || '\x00'::bytea
$$;

-- A page of list_objects as one value, which is several times cheaper to send and to read than rows. It has at least
-- p_limit entries, unless the listing ends. PackedListingParser reads it. Null for a bucket with layers, and if the
-- page has very many delete markers or begins mostly with common prefixes, for which list_objects is faster.
--
-- Each step packs the objects up to the next common prefix, adds that prefix, and seeks past its keys.
create or replace function pack_objects(p_bucket uuid, p_prefix text, p_delimiter text, p_after text, p_limit integer)
returns bytea language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
set jit = off as $$
declare
    max_markers constant integer := 500;
    max_leading_prefixes constant integer := 4;
    prefix_head constant bytea := uuid_send('00000000-0000-0000-0000-000000000000') || int8send(-1::bigint);
    start text collate "C" := page_start(p_prefix, p_delimiter, p_after);
    beyond text collate "C" := after_prefix(p_prefix);
    rest integer := length(p_prefix) + 1;
    parts bytea[] := '{}';
    entries integer := 0;
    prefixes integer := 0;
    markers integer := 0;
    wanted integer;
    common text;
    -- The results of a step. If its last key has a common prefix, that key is not packed.
    step_keys integer;
    step_markers integer;
    last_key text collate "C";
    last_is_nested boolean := false;
    packed bytea;
begin
    if not exists (select from bucket where bucket_id = p_bucket and not (layered or closed)) then
        return null;
    end if;
    while entries < p_limit loop
        wanted := p_limit - entries + least(markers, 100);
        if p_delimiter = '' then
            select count(*), count(*) filter (where delete_marker), max(key),
                string_agg(packed_object(key, version_id, size, modified, etag, attributes, checksums), ''::bytea)
                    filter (where not delete_marker)
            into step_keys, step_markers, last_key, packed
            from (
                select * from object_version
                where bucket_id = p_bucket and latest and key >= start and key < beyond
                order by key limit wanted) as page;
        else
            -- The counts only grow, so PostgreSQL ends the scan at the first row that exceeds one ("run condition").
            select count(*), count(*) filter (where delete_marker), max(key), coalesce(bool_or(nested), false),
                string_agg(packed_object(key, version_id, size, modified, etag, attributes, checksums), ''::bytea)
                    filter (where not (delete_marker or nested))
            into step_keys, step_markers, last_key, last_is_nested, packed
            from (
                select *, count(nullif(nested, false)) over earlier as nested_before,
                    count(nullif(delete_marker, false)) over earlier as markers_before
                from (
                    select key, version_id, size, modified, etag, attributes, checksums, delete_marker,
                        not delete_marker and strpos(substr(key, rest), p_delimiter) > 0 as nested
                    from object_version
                    where bucket_id = p_bucket and latest and key >= start and key < beyond
                    order by key limit wanted) as keys
                window earlier as (order by key rows between unbounded preceding and 1 preceding)) as page
            where nested_before < 1 and markers_before < max_markers;
        end if;
        if entries = 0 and step_markers = 0 and not last_is_nested then
            return coalesce(packed, ''::bytea);
        end if;
        parts := parts || packed;
        entries := entries + step_keys - step_markers;
        markers := markers + step_markers;
        prefixes := prefixes + last_is_nested::integer;
        if markers >= max_markers or prefixes > max_leading_prefixes + entries / 3 then
            return null;
        elsif last_is_nested then
            common := common_prefix(last_key, p_prefix, p_delimiter);
            parts := parts || (prefix_head || textsend(common) || '\x00'::bytea);
            start := after_prefix(common);
        else
            exit when step_keys < wanted;
            start := last_key || chr(1);
        end if;
    end loop;
    return (select coalesce(string_agg(part, ''::bytea), ''::bytea) from unnest(parts) as part);
end $$;

-- ListObjectVersions: versions and delete markers by key, the newest first. Every key has a latest version; older ones
-- are read only for keys whose latest ordinal is even. kind is that of list_objects; the row of the end has the
-- markers of the next page.
drop function if exists list_versions(uuid, text, text, text, uuid, integer);
create or replace function list_versions(
    p_bucket uuid, p_prefix text, p_delimiter text, p_key_marker text, p_version_marker uuid, p_limit integer,
    p_at text default null
) returns table (
    kind integer, key text, version_id uuid, latest boolean, delete_marker boolean, size bigint, etag text,
    modified timestamptz, checksums jsonb, storage_class text
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $$
#variable_conflict use_column
declare
    position text collate "C" := page_start(p_prefix, p_delimiter, p_key_marker);
    beyond text collate "C" := after_prefix(p_prefix);
    below bigint := 9223372036854775807;
    common text;
    last_key text;
    last_version uuid;
    o record;
    v record;
    found_entries integer := 0;
    jumped boolean := p_limit > 0;
    b bucket;
begin
    select * into b from bucket where bucket_id = p_bucket;
    if p_at is not null or b.closed or b.layered and b.versioning = 0 then
        return query
            select l.kind, l.key, case when l.kind = 0 then l.version_id end, true, false, l.size, l.etag, l.modified,
                l.checksums, l.storage_class
            from list_layers(p_bucket, p_at, p_prefix, p_delimiter, p_key_marker, p_limit, 20000) l;
        return;
    elsif b.published is not null and exists (
            select from object_version s
            where s.bucket_id = b.change_id and s.latest and s.key >= greatest(p_prefix, p_key_marker collate "C")
                and s.key < beyond) then
        perform refuse('CATALOGUE_AWAY', 'the versions of a restore or a merge are still being stored: try again');
    end if;
    if p_version_marker is not null and starts_with(p_key_marker, p_prefix) then
        -- The page begins within a key. If the marker's version was deleted meanwhile, all versions of the key are
        -- listed again.
        position := p_key_marker;
        select m.ordinal into below from object_version m
        where m.bucket_id = p_bucket and m.key = p_key_marker and m.latest and m.version_id = p_version_marker;
        if not found then
            select m.ordinal into below from object_version m
            where m.bucket_id = p_bucket and m.key = p_key_marker and not m.latest and m.version_id = p_version_marker;
        end if;
        below := coalesce(below, 9223372036854775807);
    end if;
    while jumped loop
        jumped := false;
        for o in
            select n.key, n.version_id, n.latest, n.delete_marker, n.size, n.etag, n.modified, n.checksums,
                n.attributes ->> 'storageClass' as class, n.ordinal
            from object_version n
            where n.bucket_id = p_bucket and n.latest and n.key >= position and n.key < beyond
            order by n.key
        loop
            common := common_prefix(o.key, p_prefix, p_delimiter);
            if common is not null then
                if found_entries = p_limit then
                    kind := 2;
                    key := last_key;
                    version_id := last_version;
                    return next;
                    return;
                end if;
                kind := 1;
                key := common;
                return next;
                found_entries := found_entries + 1;
                last_key := common;
                last_version := null;
                position := after_prefix(common);
                jumped := true;
                exit;
            end if;
            if o.key <> p_key_marker then
                below := 9223372036854775807;
            end if;
            if o.ordinal < below then
                if found_entries = p_limit then
                    kind := 2;
                    key := last_key;
                    version_id := last_version;
                    return next;
                    return;
                end if;
                kind := 0;
                key := o.key;
                version_id := o.version_id;
                latest := true;
                delete_marker := o.delete_marker;
                size := o.size;
                etag := o.etag;
                modified := o.modified;
                checksums := o.checksums;
                storage_class := o.class;
                return next;
                found_entries := found_entries + 1;
                last_key := o.key;
                last_version := o.version_id;
            end if;
            continue when o.ordinal % 2 = 1;
            for v in
                select n.version_id, n.delete_marker, n.size, n.etag, n.modified, n.checksums,
                    n.attributes ->> 'storageClass' as class
                from object_version n
                where n.bucket_id = p_bucket and n.key = o.key and not n.latest and n.ordinal < below
                order by n.ordinal desc
            loop
                if found_entries = p_limit then
                    kind := 2;
                    key := last_key;
                    version_id := last_version;
                    return next;
                    return;
                end if;
                kind := 0;
                key := o.key;
                version_id := v.version_id;
                latest := false;
                delete_marker := v.delete_marker;
                size := v.size;
                etag := v.etag;
                modified := v.modified;
                checksums := v.checksums;
                storage_class := v.class;
                return next;
                found_entries := found_entries + 1;
                last_key := o.key;
                last_version := v.version_id;
            end loop;
        end loop;
    end loop;
end $$;

-- ListMultipartUploads: pending uploads by key, then by age, which is the order of their ids. A page ends early when
-- its attributes and tags have p_bytes.
drop function if exists list_uploads(uuid, text, text, text, text, integer);
create or replace function list_uploads(
    p_bucket uuid, p_prefix text, p_delimiter text, p_key_marker text, p_upload_marker text, p_limit integer,
    p_bytes integer default 524288
) returns table (
    kind integer, key text, upload_id text, initiated timestamptz, initiated_by uuid, attributes jsonb, tags jsonb,
    checksum_algorithm text, checksum_full_object boolean
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $$
#variable_conflict use_column
declare
    position text collate "C" := page_start(p_prefix, p_delimiter, p_key_marker);
    position_in_key text collate "C" := '';
    beyond text collate "C" := after_prefix(p_prefix);
    common text;
    last_key text;
    last_upload text;
    u record;
    found_entries integer := 0;
    found_bytes integer := 0;
    jumped boolean := p_limit > 0;
begin
    if p_upload_marker <> '' and starts_with(p_key_marker, p_prefix) then
        position := p_key_marker;
        position_in_key := p_upload_marker || chr(1);
    end if;
    while jumped loop
        jumped := false;
        for u in
            select n.key, n.upload_id, n.initiated, n.initiated_by, n.attributes, n.tags, n.checksum_algorithm,
                n.checksum_full_object
            from upload n
            where n.bucket_id = p_bucket and n.completed is null
                and (n.key, n.upload_id) >= (position, position_in_key) and n.key < beyond
            order by n.key, n.upload_id
        loop
            if found_entries = p_limit or found_bytes >= p_bytes then
                kind := 2;
                key := last_key;
                upload_id := last_upload;
                return next;
                return;
            end if;
            found_entries := found_entries + 1;
            common := common_prefix(u.key, p_prefix, p_delimiter);
            if common is not null then
                kind := 1;
                key := common;
                return next;
                last_key := common;
                last_upload := '';
                position := after_prefix(common);
                position_in_key := '';
                jumped := true;
                exit;
            end if;
            kind := 0;
            key := u.key;
            upload_id := u.upload_id;
            initiated := u.initiated;
            initiated_by := u.initiated_by;
            attributes := u.attributes;
            tags := u.tags;
            checksum_algorithm := u.checksum_algorithm;
            checksum_full_object := u.checksum_full_object;
            return next;
            found_bytes := found_bytes + octet_length(concat(attributes, tags));
            last_key := u.key;
            last_upload := u.upload_id;
        end loop;
    end loop;
end $$;
