-- Searches. A page reads a limited number of keys in the order of the index of listings, and compares each object with
-- the filter. It is one statement and takes no lock. ADR 74 has the reasons.

-- The length of the folder of a key that is at most p_depth levels below its first p_skipped characters.
create or replace function folder_length(p_key text, p_skipped integer, p_depth integer) returns integer
language sql stable parallel safe as $$
    select p_skipped + case when p_depth = 0 then 0 else length(array_to_string(
        (trim_array(string_to_array(substr(p_key, p_skipped + 1) || '.', '/'), 1))[:p_depth] || ''::text, '/')) end
$$;

-- The objects that an undeletion of these keys would bring back, each with the time and the author of its deletion.
create or replace function deleted_objects(p_bucket bucket, p_layers layer[], p_keys text[])
returns object_version[] language plpgsql stable as $$
declare
    present object_version[] := versions_in(p_layers, p_keys);
    objects object_version[] := '{}';
    marker object_version;
    object object_version;
    removal object_history;
begin
    p_bucket.unreliable_times := unreliable_times_of(p_bucket.bucket_id);
    for i in 1 .. cardinality(p_keys) loop
        marker := present[i];
        continue when is_object(marker);
        -- A published change may not have moved the object into the history yet.
        object := case when marker.bucket_id = p_bucket.change_id then version_in(p_layers[2:], p_keys[i])
            else last_deleted_version(p_bucket, p_keys[i], '-infinity') end;
        continue when not is_object(object);
        if marker.key is null then
            removal := last_row_in_history(p_bucket, p_keys[i], '-infinity');
            object.modified := removal.until;
            object.author := (removal.version).removed_by;
        else
            object.modified := marker.modified;
            object.author := marker.author;
        end if;
        objects := objects || object;
    end loop;
    return objects;
end $$;

-- The objects of a page that the index of listings cannot answer, and the key that continues it.
create or replace function layered_page(
    p_bucket bucket, p_layers layer[], p_deleted boolean, p_start text, p_beyond text, p_scan integer,
    out versions object_version[], out next_key text
) language plpgsql stable as $$
declare
    -- A key costs much more if it has to be looked up in layers or in the history.
    layered_scan constant integer := greatest(p_scan / 10, 1);
    -- The candidates of the earliest time include all keys of the history.
    earliest layer := (p_bucket.bucket_id, '-infinity', false, null)::layer;
    candidates record;
begin
    candidates := candidate_keys(
        '{}', case when p_deleted then p_layers || earliest else p_layers end, p_start, p_beyond, layered_scan);
    versions := case when p_deleted then deleted_objects(p_bucket, p_layers, candidates.keys)
        else versions_in(p_layers, candidates.keys) end;
    next_key := candidates.next;
end $$;

-- The conditions of a filter, parsed once for a page. Null stands for no condition.
create or replace function search_filter(
    p_filter jsonb, out name_pattern text, out path_pattern text, out type_pattern text, out other_case text,
    out lower_case text, out larger_than bigint, out smaller_than bigint, out newer_than timestamptz,
    out older_than timestamptz, out tags jsonb, out metadata_names text[], out metadata_values jsonb, out author text,
    out account text
) language plpgsql stable as $$
begin
    name_pattern := p_filter ->> 'name';
    path_pattern := p_filter ->> 'path';
    type_pattern := p_filter ->> 'contentType';
    other_case := p_filter ->> 'otherCase';
    lower_case := p_filter ->> 'lowerCase';
    larger_than := (p_filter ->> 'largerThan')::bigint;
    smaller_than := (p_filter ->> 'smallerThan')::bigint;
    newer_than := (p_filter ->> 'newerThan')::timestamptz;
    older_than := (p_filter ->> 'olderThan')::timestamptz;
    tags := p_filter -> 'tags';
    metadata_names := nullif(array(select jsonb_array_elements_text(p_filter -> 'metadataNames')), '{}');
    metadata_values := p_filter -> 'metadataValues';
    author := p_filter ->> 'author';
    account := p_filter ->> 'account';
end $$;

-- The next three functions run for each row. They are plain SQL without subqueries, so that the planner inlines them.
create or replace function is_between(p_value anyelement, p_above anyelement, p_below anyelement) returns boolean
language sql stable parallel safe as $$
    select (p_above is null or p_value > p_above) and (p_below is null or p_value < p_below)
$$;

create or replace function key_matches(p_key text, p_name text, p_path text, p_other_case text, p_lower_case text)
returns boolean language sql stable parallel safe as $$
    select (p_name is null or translate(split_part(p_key, '/', -1), p_other_case, p_lower_case) like p_name)
        and (p_path is null or translate(p_key, p_other_case, p_lower_case) like p_path)
$$;

create or replace function attributes_match(
    p_attributes jsonb, p_encryption jsonb, p_type text, p_names text[], p_values jsonb
) returns boolean language sql stable parallel safe as $$
    -- HeadObject shows the attributes of such an object only to a client that has its key.
    select (p_type is null and p_names is null or p_encryption ->> 'by' is distinct from 'customer')
        and (p_type is null or lower(rtrim(split_part(
            left(coalesce(p_attributes ->> 'contentType', 'binary/octet-stream'), 255), ';', 1)) collate "C")
            like p_type)
        and (p_names is null or (p_attributes -> 'user') ?& p_names and (p_attributes -> 'user') @> p_values)
$$;

-- A page of a search: a row for each match, or with p_depth for consecutive matches of one folder. With p_each, every
-- object has a row of its own, so that the end of the page does not depend on what matches. Only the last row has
-- `searched`; its key is the p_from that continues, or null. SearchFilter writes p_filter.
create or replace function search_objects(
    p_bucket uuid, p_at text, p_prefix text, p_from text, p_filter jsonb, p_depth integer, p_each boolean,
    p_with_tags boolean, p_scan integer, p_limit integer, p_bytes integer
) returns table (
    key text, size bigint, modified timestamptz, matches integer, folder_length integer, tags jsonb, searched integer
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set enable_sort = on
set jit = off as $$
declare
    f record := search_filter(p_filter);
    deleted boolean := (p_filter ->> 'deleted')::boolean;
    b bucket := (select o from bucket o where o.bucket_id = p_bucket);
    layers layer[] := layers_of(p_bucket, resolve_time(p_bucket, p_at));
    is_plain boolean := p_at is null and cardinality(layers) = 1 and not deleted;
    start text collate "C" := greatest(p_from collate "C", p_prefix);
    beyond text collate "C" := after_prefix(p_prefix);
    versions object_version[];
    v record;
    folder text;
    last_folder text;
    next_key text;
    found_markers integer := 0;
    found_objects integer := 0;
    found_rows integer := 0;
    found_bytes integer := 0;
begin
    if b.closed then
        perform refuse('NO_SUCH_BUCKET');
    elsif not is_plain then
        select * into versions, next_key from layered_page(b, layers, deleted, start, beyond, p_scan);
    end if;
    -- A sort would read all keys with the prefix. The functions above need sorts, and the setting ends with this one.
    perform set_config('enable_sort', 'off', true);
    for v in
        select o.key, o.size, o.modified, o.delete_marker, case when p_with_tags then o.tags end as tags,
            (is_between(o.size, f.larger_than, f.smaller_than) and is_between(o.modified, f.newer_than, f.older_than)
                and (f.author is null or is_by(o.author, f.author, f.account)) and (f.tags is null or o.tags @> f.tags)
                and key_matches(o.key, f.name_pattern, f.path_pattern, f.other_case, f.lower_case)
                and attributes_match(o.attributes, o.encryption, f.type_pattern, f.metadata_names, f.metadata_values)
            ) is true as is_match
        from (
            (select n.key, n.size, n.modified, n.delete_marker, n.author, n.tags, n.attributes, n.encryption
            from object_version n
            where is_plain and n.bucket_id = p_bucket and n.latest and n.key >= start and n.key < beyond
            order by n.key limit p_scan)
            union all
            select n.key, n.size, n.modified, n.delete_marker, n.author, n.tags, n.attributes, n.encryption
            from unnest(versions) n where not n.delete_marker) as o
    loop
        if v.delete_marker then
            found_markers := found_markers + 1;
            continue;
        end if;
        found_objects := found_objects + 1;
        continue when not (v.is_match or p_each);
        folder := case when p_depth is not null then left(v.key, folder_length(v.key, length(p_prefix), p_depth)) end;
        if folder = last_folder and not p_each then
            matches := matches + 1;
            size := size + v.size;
            continue;
        elsif found_rows > 0 then
            return next;
        end if;
        key := v.key;
        size := v.size;
        modified := v.modified;
        matches := v.is_match::integer;
        folder_length := length(folder);
        tags := v.tags;
        last_folder := folder;
        found_rows := found_rows + 1;
        found_bytes := found_bytes + octet_length(key);
        exit when found_rows = p_limit or found_bytes >= p_bytes;
    end loop;
    if found_rows > 0 then
        return next;
    end if;
    if found_rows = p_limit or found_bytes >= p_bytes or is_plain and found_objects + found_markers = p_scan then
        next_key := v.key || chr(1);
    end if;
    key := next_key;
    searched := found_objects;
    return next;
end $$;
