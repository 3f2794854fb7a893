-- Reading the past, branches, and buckets with a running change. A state is a list of layers: see the type `layer`.
-- Rows move between layers and into the history, so layers and rows must be read by the same statement, or under the
-- lock of the bucket.

-- Equal for a version and all its clones.
create or replace function content_id(p_version object_version) returns uuid language sql immutable parallel safe
as $$ select coalesce(p_version.origin, p_version.commit_id) $$;

create or replace function is_object(p_version object_version) returns boolean language sql immutable parallel safe
as $$ select coalesce(not p_version.delete_marker, false) $$;

-- Whether two rows are the same object, apart from its tags.
create or replace function is_same_but_tags(p_first object_version, p_second object_version) returns boolean
language sql immutable parallel safe as $$
    select is_object(p_first) and is_object(p_second) and content_id(p_first) = content_id(p_second)
        and p_first.attributes is not distinct from p_second.attributes
$$;

-- Whether the first row is an object whose content the second one does not have.
create or replace function loses_content(p_first object_version, p_second object_version) returns boolean
language sql immutable parallel safe as $$
    select is_object(p_first) and not (is_object(p_second) and content_id(p_first) = content_id(p_second))
$$;

-- Whether a key has the same state in two rows. Each may be a delete marker or null.
create or replace function is_same_state(p_first object_version, p_second object_version) returns boolean
language sql immutable parallel safe
as $$
    select case when is_object(p_first) and is_object(p_second)
        then content_id(p_first) = content_id(p_second) and p_first.tags is not distinct from p_second.tags
            and p_first.attributes is not distinct from p_second.attributes
        else is_object(p_first) = is_object(p_second) end
$$;

-- A time for messages, in a form that the options of the command accept.
create or replace function time_text(p_time timestamptz) returns text language sql stable
as $$ select to_char(p_time at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS "UTC"') $$;

-- A point in time is passed in the syntax of PointInTime: the name of a snapshot, or a time such as
-- 2026-12-25T18:00:00Z. Null is the present.
create or replace function is_snapshot_name(p_at text) returns boolean language sql immutable parallel safe
as $$ select p_at ~ '^[a-z][a-z0-9-]*$' $$;

-- The time of a snapshot, or a time that the history covers.
create or replace function resolve_time(p_bucket uuid, p_at text) returns timestamptz
language plpgsql stable as $$
declare
    resolved timestamptz;
begin
    if p_at is null then
        return 'infinity';
    elsif is_snapshot_name(p_at) then
        select at into resolved from snapshot where bucket_id = p_bucket and name = p_at;
        if not found then
            perform refuse('NO_SUCH_BUCKET', format('the bucket has no snapshot with the name "%s"', p_at));
        end if;
        return resolved;
    end if;
    select history_from into resolved from bucket where bucket_id = p_bucket;
    if resolved > p_at::timestamptz then
        perform refuse('INVALID_ARGUMENT', format(
            'the history of the bucket begins at %s, so its state at %s is unknown: choose a later time or a snapshot',
            time_text(resolved + interval '999999 microseconds'), time_text(p_at::timestamptz)));
    end if;
    return require_reliable_time(p_bucket, p_at::timestamptz);
end $$;

-- The state of a bucket at a time: the staged rows of a change that was published by then, its own rows, and those of
-- the buckets from which it was branched.
create or replace function layers_of(p_bucket uuid, p_at timestamptz) returns layer[]
language plpgsql stable as $$
declare
    layers layer[] := '{}';
    b bucket;
begin
    while p_bucket is not null loop
        select * into b from bucket where bucket_id = p_bucket;
        if b.published <= p_at then
            layers := layers || (b.change_id, 'infinity', false, date_trunc('milliseconds', b.published))::layer;
        end if;
        layers := layers || (p_bucket, p_at, b.versioning <> versioning_off(), null)::layer;
        p_bucket := b.base_id;
        p_at := b.base_at;
    end loop;
    return layers;
end $$;

-- The current row of each key in a state, in the order of the keys; null if there is none.
create or replace function versions_in(p_layers layer[], p_keys text[]) returns object_version[]
language plpgsql stable as $$
declare
    versions object_version[] := array_fill(null::object_version, array[cardinality(p_keys)]);
    decided boolean[] := array_fill(false, array[cardinality(p_keys)]);
    l layer;
    key_index integer;
    hit record;
    version object_version;
begin
    foreach l in array p_layers loop
        for hit in
            select asked.key_index, found_row.version
            from unnest(p_keys, decided) with ordinality as asked (key, decided, key_index)
            cross join lateral (
                select candidate.version from (
                    select o::object_version as version, o.ordinal, 'infinity'::timestamptz as until
                    from object_version o
                    where o.bucket_id = l.bucket_id and o.key = asked.key and o.latest and o.since <= l.at
                    union all
                    (select o, o.ordinal, 'infinity' from older_versions(l.bucket_id, asked.key, '-infinity', l.at) o
                    where l.versioned and l.at < 'infinity' limit 1)
                    union all
                    -- Without versioning, a key has one row at a time.
                    (select h.version, (h.version).ordinal, h.until from object_history h
                    where l.at < 'infinity' and h.bucket_id = l.bucket_id and h.key = asked.key and h.until > l.at
                        and h.since <= l.at
                    order by h.until limit case when not l.versioned then 1 end)
                ) as candidate
                order by candidate.ordinal desc, candidate.until limit 1) as found_row
            where not asked.decided
        loop
            version := hit.version;
            version.modified := coalesce(l.modified, version.modified);
            key_index := hit.key_index;
            versions[key_index] := version;
            decided[key_index] := true;
        end loop;
        exit when true = all (decided);
    end loop;
    return versions;
end $$;

create or replace function version_in(p_layers layer[], p_key text) returns object_version language sql stable
as $$ select (versions_in(p_layers, array[p_key]))[1] $$;

-- A version as branches and the past show it: they have no versioning and no object lock.
create or replace function without_versioning(p_version object_version) returns object_version
language plpgsql immutable as $$
begin
    p_version.version_id := null_version();
    p_version.latest := true;
    p_version.ordinal := 1;
    p_version.legal_hold := null;
    p_version.retention_mode := null;
    p_version.retain_until := null;
    p_version.tags_changed := null;
    p_version.retention_changed := null;
    p_version.legal_hold_changed := null;
    return p_version;
end $$;

-- Like find_version, for any bucket and any point in time. The bucket_id of the result is that of its layer, under
-- which its parts are stored.
create or replace function visible_version(p_bucket uuid, p_at text, p_key text, p_version uuid) returns object_version
language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    b bucket;
    current_row object_version;
    older object_version;
begin
    select * into b from bucket where bucket_id = p_bucket;
    if b.closed then
        perform refuse('NO_SUCH_BUCKET');
    elsif p_at is null and b.base_id is null and b.published is null then
        return find_version(p_bucket, p_key, p_version);
    end if;
    current_row := version_in(layers_of(p_bucket, resolve_time(p_bucket, p_at)), p_key);
    if p_at is not null or b.versioning = versioning_off() then
        return case when is_object(current_row) and coalesce(p_version = null_version(), true)
            then without_versioning(current_row) end;
    elsif p_version is null or p_version = current_row.version_id then
        return current_row;
    end if;
    older := find_version(p_bucket, p_key, p_version);
    older.latest := false;
    return older;
end $$;

-- The keys in [p_from, p_below) whose rows may differ between two states, in order. If the first state is empty, these
-- are all keys of the second one. Reads up to p_limit rows of each table and layer; `next` is the p_from that
-- continues, or null.
create or replace function candidate_keys(
    p_first layer[], p_second layer[], p_from text, p_below text, p_limit integer, out keys text[], out next text
) language plpgsql stable as $$
declare
    below text collate "C" := p_below;
    times record;
    page record;
begin
    keys := '{}';
    for times in
        select bucket_id, least(coalesce(a.at, '-infinity'), coalesce(b.at, '-infinity')) as changed_from,
            least(a.at, b.at) as left_after
        from unnest(p_first) a full join unnest(p_second) b using (bucket_id)
        where a.at is distinct from b.at
    loop
        for page in
            select count(*) as rows, max(key) as last, array_agg(key) filter (where since >= times.changed_from) as keys
            from (
                select o.key, o.since from object_version o
                where o.bucket_id = times.bucket_id and o.latest and o.key >= p_from and o.key < below
                order by o.key limit p_limit) as present
            union all
            select count(*), max(key), array_agg(key) filter (where until > times.left_after)
            from (
                select h.key, h.until from object_history h
                where times.left_after < 'infinity' and h.bucket_id = times.bucket_id and h.key >= p_from
                    and h.key < below
                order by h.key limit p_limit) as past
        loop
            keys := keys || page.keys;
            if page.rows = p_limit then
                -- Further rows of the last key may follow.
                keys := keys || page.last::text;
                below := least(below, page.last || chr(1));
                next := below;
            end if;
        end loop;
    end loop;
    keys := array(select distinct k collate "C" from unnest(keys) as k where k < below order by 1);
end $$;

-- Like list_objects, for any bucket and any point in time. Keys without an object count towards p_scan.
create or replace function list_layers(
    p_bucket uuid, p_at text, p_prefix text, p_delimiter text, p_after text, p_limit integer, p_scan integer
) returns table (
    kind integer, key text, version_id uuid, size bigint, etag text, modified timestamptz, checksums text,
    storage_class text
) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
declare
    layers layer[] := layers_of(p_bucket, resolve_time(p_bucket, p_at));
    start text collate "C" := page_start(p_prefix, p_delimiter, p_after);
    beyond text := after_prefix(p_prefix);
    first_look constant integer := 2;
    look integer := case when p_delimiter = '' then p_limit + 1 else first_look end;
    candidates record;
    v object_version;
    last_prefix text;
    last text;
    found_entries integer := 0;
    passed_over integer := 0;
begin
    if (select closed from bucket where bucket_id = p_bucket) then
        perform refuse('NO_SUCH_BUCKET');
    end if;
    while start is not null and p_limit > 0 loop
        candidates := candidate_keys('{}', layers, start, beyond, look);
        passed_over := passed_over + cardinality(candidates.keys);
        foreach v in array versions_in(layers, candidates.keys) loop
            continue when not is_object(v) or starts_with(v.key, last_prefix);
            if found_entries = p_limit then
                kind := listed_continuation();
                key := last;
                return next;
                return;
            end if;
            last_prefix := common_prefix(v.key, p_prefix, p_delimiter);
            kind := case when last_prefix is null then listed_entry() else listed_prefix() end;
            key := coalesce(last_prefix, v.key);
            version_id := null_version();
            size := v.size;
            etag := v.etag;
            modified := v.modified;
            checksums := v.checksums;
            storage_class := v.attributes ->> 'storageClass';
            return next;
            last := continuation_after(key, false);
            found_entries := found_entries + 1;
            passed_over := passed_over - 1;
        end loop;
        start := candidates.next;
        if starts_with(start, last_prefix) then
            start := after_prefix(last_prefix);
            look := first_look;
        elsif start is not null and passed_over >= p_scan then
            kind := listed_continuation();
            key := continuation_after(left(start, -1), common_prefix(start, p_prefix, p_delimiter) is not null);
            return next;
            return;
        else
            look := least(look * 4, 1001);
        end if;
    end loop;
end $$;
