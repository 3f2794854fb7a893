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

-- The latest rows of the keys in [p_start, p_beyond), in order. `at` is the position of the delimiter after the first
-- p_skipped characters, or 0, and p_behind is after_prefix(p_delimiter). The planner inlines this function, so it reads
-- only as far as its caller does. It must therefore remain stable SQL without settings.
--
-- With p_walking, each step of the recursion reads some keys and the next one seeks past all keys below the last common
-- prefix. One statement does all steps, since most of the cost is in starting one. A seek costs as much as about ten
-- keys. So a step looks 4 to 64 keys ahead where few keys are below a prefix. Where there are many it reads one key,
-- and looks ahead again after 31 steps, which an `ahead` below zero counts.
create or replace function objects_from(
    p_bucket uuid, p_start text, p_beyond text, p_skipped integer, p_delimiter text, p_behind text, p_walking boolean
) returns table (
    key text, at integer, version_id uuid, size bigint, etag text, modified timestamptz, checksums text,
    storage_class text, marker boolean
) language sql stable as $$
    with recursive walk (
        key, at, version_id, size, etag, modified, checksums, attributes, marker, position, ahead
    ) as (
        select null::text collate "C", 0, null::uuid, null::bigint, null::text, null::timestamptz, null::text,
            null::jsonb, null::boolean, p_start collate "C", 4
        where p_walking
        union all
        -- The next step continues after the last key of this one.
        select v.key, v.at, v.version_id, v.size, v.etag, v.modified, v.checksums, v.attributes, v.marker,
            case
                when v.follower is not null then null
                when v.at > 0 and (not v.marker or starts_with(v.key, v.alive))
                    then left(v.key, p_skipped + v.at - 1) || p_behind
                else v.key || chr(1)
            end,
            case
                when v.follower is not null then null
                when walk.ahead = -1 then 4
                when walk.ahead < 0 then walk.ahead + 1
                when v.at = 0 or not starts_with(v.first, left(v.key, p_skipped + v.at - 1 + length(p_delimiter)))
                    then least(walk.ahead * 4, 64)
                when walk.ahead <= 4 then -31
                else walk.ahead / 4
            end
        from walk
        cross join lateral (
            select n.key, d.at, n.version_id, n.size, n.etag, n.modified, n.checksums, n.attributes,
                n.delete_marker as marker, first_value(n.key) over () as first, lead(n.key) over () as follower,
                -- The last common prefix that has a key in this look.
                max(case when d.at > 0 and not n.delete_marker
                    then left(n.key, p_skipped + d.at - 1 + length(p_delimiter)) end) over () as alive
            from (
                select * from object_version n
                where n.bucket_id = p_bucket and n.latest and n.key >= walk.position and n.key < p_beyond
                order by n.key limit greatest(walk.ahead, 1)) n
            cross join lateral (
                select strpos(substr(n.key, p_skipped + 1), p_delimiter) as at offset 0) d) v
        where walk.position is not null
    )
    select w.key, w.at, w.version_id, w.size, w.etag, w.modified, w.checksums,
        w.attributes ->> 'storageClass' as class, w.marker
    from walk w where w.key is not null
    union all
    (select n.key, case when p_delimiter <> '' then strpos(substr(n.key, p_skipped + 1), p_delimiter) else 0 end,
        n.version_id, n.size, n.etag, n.modified, n.checksums, n.attributes ->> 'storageClass', n.delete_marker
    from object_version n
    where not p_walking and n.bucket_id = p_bucket and n.latest and n.key >= p_start and n.key < p_beyond
    order by n.key)
$$;

-- ListObjects. The key of a continuation is the p_after of the next page. Delete markers are not listed. A page ends
-- after p_scan of them, even if it is empty then. The listing walks while common prefixes follow each other. After a
-- row of keys without one, it reads the keys as they come.
create or replace function list_objects(
    p_bucket uuid, p_prefix text, p_delimiter text, p_after text, p_limit integer, p_scan integer
) returns table (
    kind integer, key text, version_id uuid, size bigint, etag text, modified timestamptz, checksums text,
    storage_class text
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
set jit = off as $$
declare
    enough_without constant integer := 16;
    start text collate "C" := page_start(p_prefix, p_delimiter, p_after);
    beyond text collate "C" := after_prefix(p_prefix);
    behind text collate "C" := after_prefix(p_delimiter);
    skipped integer := length(p_prefix);
    walking boolean := p_delimiter <> '';
    at integer;
    marker boolean;
    last text;
    without_prefix integer := 0;
    found_entries integer := 0;
    passed_over integer := 0;
begin
    if exists (select from bucket b where b.bucket_id = p_bucket and (b.layered or b.closed)) then
        return query select * from list_layers(p_bucket, null, p_prefix, p_delimiter, p_after, p_limit, p_scan);
        return;
    end if;
    <<seek>>
    while p_limit > 0 loop
        for key, at, version_id, size, etag, modified, checksums, storage_class, marker in
            select * from objects_from(p_bucket, start, beyond, skipped, p_delimiter, behind, walking)
        loop
            continue when kind = listed_prefix() and starts_with(key, last);
            without_prefix := case when at = 0 or marker then without_prefix + 1 else 0 end;
            passed_over := passed_over + marker::integer;
            if marker and passed_over >= p_scan or not marker and found_entries = p_limit then
                kind := listed_continuation();
                key := continuation_after(case when marker then key else last end, marker and at > 0);
                return next;
                return;
            elsif not marker then
                kind := case when at > 0 then listed_prefix() else listed_entry() end;
                key := case when at > 0 then left(key, skipped + at - 1) || p_delimiter else key end;
                return next;
                last := key;
                found_entries := found_entries + 1;
            end if;
            if walking and without_prefix > enough_without or not walking and without_prefix = 0 then
                start := case when walking then key || chr(1) else left(key, skipped + at - 1) || behind end;
                walking := not walking;
                continue seek;
            end if;
        end loop;
        return;
    end loop;
end $$;

create or replace function packed_object(
    p_key text, p_version uuid, p_size bigint, p_modified timestamptz, p_etag text, p_attributes jsonb,
    p_checksums text
) returns bytea language sql stable parallel safe as $$
    select uuid_send(p_version) || int8send(p_size) || timestamptz_send(p_modified) || textsend(concat_ws(
        chr(1), p_etag, coalesce(p_attributes ->> 'storageClass', ''),
        case when strpos(p_checksums, ',') > 0 then regexp_replace(p_checksums, ':[^,]*', '', 'g')
            else coalesce(split_part(p_checksums, ':', 1), '') end,
        case when strpos(p_checksums, '-') > 0 then 't' else '' end,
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
    parts bytea[] := '{}';
    entries integer := 0;
    prefixes integer := 0;
    markers integer := 0;
    wanted integer;
    common text;
    step record;
begin
    if not exists (select from bucket where bucket_id = p_bucket and not (layered or closed)) then
        return null;
    end if;
    while entries < p_limit loop
        wanted := p_limit - entries + least(markers, 100);
        step := pack_step(p_bucket, start, beyond, length(p_prefix) + 1, p_delimiter, wanted, max_markers);
        if entries = 0 and step.markers = 0 and not step.last_is_nested then
            return coalesce(step.packed, ''::bytea);
        end if;
        parts := parts || step.packed;
        entries := entries + step.keys - step.markers;
        markers := markers + step.markers;
        prefixes := prefixes + step.last_is_nested::integer;
        if markers >= max_markers or prefixes > max_leading_prefixes + entries / 3 then
            return null;
        elsif step.last_is_nested then
            common := common_prefix(step.last_key, p_prefix, p_delimiter);
            parts := parts || (prefix_head || textsend(common) || '\x00'::bytea);
            start := after_prefix(common);
        else
            exit when step.keys < wanted;
            start := step.last_key || chr(1);
        end if;
    end loop;
    return (select coalesce(string_agg(part, ''::bytea), ''::bytea) from unnest(parts) as part);
end $$;

-- Reads up to p_wanted keys and packs their objects. It ends with the first object that has the delimiter at or after
-- the position p_rest, which is counted but not packed.
create or replace function pack_step(
    p_bucket uuid, p_start text, p_beyond text, p_rest integer, p_delimiter text, p_wanted integer,
    p_max_markers integer,
    out keys integer, out markers integer, out last_key text, out last_is_nested boolean, out packed bytea
) language plpgsql stable as $$
begin
    last_is_nested := false;
    if p_delimiter = '' then
        select count(*), count(*) filter (where delete_marker), max(key),
            string_agg(packed_object(key, version_id, size, modified, etag, attributes, checksums), ''::bytea)
                filter (where not delete_marker)
        into keys, markers, last_key, packed
        from (
            select * from object_version
            where bucket_id = p_bucket and latest and key >= p_start and key < p_beyond
            order by key limit p_wanted) as page;
    else
        -- The counts only grow, so PostgreSQL ends the scan at the first row that exceeds one ("run condition").
        select count(*), count(*) filter (where delete_marker), max(key), coalesce(bool_or(nested), false),
            string_agg(packed_object(key, version_id, size, modified, etag, attributes, checksums), ''::bytea)
                filter (where not (delete_marker or nested))
        into keys, markers, last_key, last_is_nested, packed
        from (
            select *, count(nullif(nested, false)) over earlier as nested_before,
                count(nullif(delete_marker, false)) over earlier as markers_before
            from (
                select key, version_id, size, modified, etag, attributes, checksums, delete_marker,
                    not delete_marker and strpos(substr(key, p_rest), p_delimiter) > 0 as nested
                from object_version
                where bucket_id = p_bucket and latest and key >= p_start and key < p_beyond
                order by key limit p_wanted) as scanned
            window earlier as (order by key rows between unbounded preceding and 1 preceding)) as page
        where nested_before < 1 and markers_before < p_max_markers;
    end if;
end $$;

-- The versions of the keys in [p_start, p_beyond), by key and then the newest first. It leaves out the older versions
-- of keys with a common prefix, and those of p_start from the ordinal p_below on. It is inlined like objects_from.
create or replace function versions_from(
    p_bucket uuid, p_start text, p_beyond text, p_prefix text, p_delimiter text, p_below bigint
) returns table (
    key text, version_id uuid, latest boolean, delete_marker boolean, size bigint, etag text, modified timestamptz,
    checksums text, storage_class text
) language sql stable as $$
    select n.key, v.version_id, v.latest, v.delete_marker, v.size, v.etag, v.modified, v.checksums,
        v.attributes ->> 'storageClass'
    from (
        select *, p_delimiter <> '' and strpos(substr(key, length(p_prefix) + 1), p_delimiter) > 0 as nested,
            coalesce(case when key = p_start then p_below end, 9223372036854775807) as below
        from object_version where bucket_id = p_bucket and latest and key >= p_start and key < p_beyond order by key) n
    cross join lateral (
        select n.version_id, n.latest, n.delete_marker, n.size, n.etag, n.modified, n.checksums, n.attributes
        where n.nested or n.ordinal < n.below
        union all
        (select o.version_id, o.latest, o.delete_marker, o.size, o.etag, o.modified, o.checksums, o.attributes
        from object_version o
        where may_have_older(n.ordinal) and not n.nested
            and o.bucket_id = p_bucket and o.key = n.key and not o.latest and o.ordinal < n.below
        order by o.ordinal desc)) v
$$;

-- ListObjectVersions: versions and delete markers. A continuation has the markers of the next page.
create or replace function list_versions(
    p_bucket uuid, p_prefix text, p_delimiter text, p_key_marker text, p_version_marker uuid, p_limit integer,
    p_at text
) returns table (
    kind integer, key text, version_id uuid, latest boolean, delete_marker boolean, size bigint, etag text,
    modified timestamptz, checksums text, storage_class text
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $$
declare
    start text collate "C" := page_start(p_prefix, p_delimiter, p_key_marker);
    beyond text collate "C" := after_prefix(p_prefix);
    below bigint;
    common text;
    last_key text;
    last_version uuid;
    found_entries integer := 0;
    b bucket;
begin
    select * into b from bucket where bucket_id = p_bucket;
    if p_at is not null or b.closed or b.layered and b.versioning = versioning_off() then
        return query
            select l.kind, l.key, case when l.kind = listed_entry() then l.version_id end, true, false, l.size,
                l.etag, l.modified, l.checksums, l.storage_class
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
        start := p_key_marker;
        below := (find_version(p_bucket, p_key_marker, p_version_marker)).ordinal;
    end if;
    <<seek>>
    while p_limit > 0 loop
        for key, version_id, latest, delete_marker, size, etag, modified, checksums, storage_class in
            select * from versions_from(p_bucket, start, beyond, p_prefix, p_delimiter, below)
        loop
            if found_entries = p_limit then
                select listed_continuation(), last_key, last_version into kind, key, version_id;
                return next;
                return;
            end if;
            common := common_prefix(key, p_prefix, p_delimiter);
            kind := case when common is null then listed_entry() else listed_prefix() end;
            key := coalesce(common, key);
            return next;
            found_entries := found_entries + 1;
            last_key := key;
            last_version := case when common is null then version_id end;
            if common is not null then
                start := after_prefix(common);
                below := null;
                continue seek;
            end if;
        end loop;
        return;
    end loop;
end $$;

-- ListMultipartUploads: pending uploads by key, then by age, which is the order of their ids. A page ends early when
-- its attributes and tags have p_bytes.
create or replace function list_uploads(
    p_bucket uuid, p_prefix text, p_delimiter text, p_key_marker text, p_upload_marker text, p_limit integer,
    p_bytes integer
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
    found_entries integer := 0;
    found_bytes integer := 0;
begin
    if p_upload_marker <> '' and starts_with(p_key_marker, p_prefix) then
        position := p_key_marker;
        position_in_key := p_upload_marker || chr(1);
    end if;
    <<seek>>
    while p_limit > 0 loop
        for key, upload_id, initiated, initiated_by, attributes, tags, checksum_algorithm, checksum_full_object in
            select n.key, n.upload_id, n.initiated, n.initiated_by, n.attributes, n.tags, n.checksum_algorithm,
                n.checksum_full_object
            from upload n
            where n.bucket_id = p_bucket and n.completed is null
                and (n.key, n.upload_id) >= (position, position_in_key) and n.key < beyond
            order by n.key, n.upload_id
        loop
            if found_entries = p_limit or found_bytes >= p_bytes then
                select listed_continuation(), last_key, last_upload into kind, key, upload_id;
                return next;
                return;
            end if;
            common := common_prefix(key, p_prefix, p_delimiter);
            kind := case when common is null then listed_entry() else listed_prefix() end;
            key := coalesce(common, key);
            return next;
            found_entries := found_entries + 1;
            last_key := key;
            last_upload := case when common is null then upload_id else '' end;
            if common is not null then
                position := after_prefix(common);
                position_in_key := '';
                continue seek;
            end if;
            found_bytes := found_bytes + octet_length(concat(attributes, tags));
        end loop;
        return;
    end loop;
end $$;
