-- How the row of a version is built and stored. Functions pass whole rows, so a new column is added only here.

-- Whether an author matches a filter: a user, a role or ROLE/SESSION, each with or without "ACCOUNT:", an access key,
-- or the whole id. A name without an account means a part of Anvil (Author.java), or else a user or role of p_account.
-- An unknown author matches no filter.
create or replace function is_by(p_author text, p_by text, p_account text) returns boolean
language sql immutable parallel safe as $$
    select coalesce(case
        when p_by in ('anonymous', 'lifecycle', 'access-log') then p_author = ':' || p_by || ':'
        when strpos(p_by, ':') > 0 then starts_with(p_author || ':', p_by || ':') or starts_with(p_author, p_by || '/')
        else p_by = split_part(p_author, ':', 3) or (p_account is null or p_account = split_part(p_author, ':', 1))
            and p_by in (split_part(p_author, ':', 2), split_part(split_part(p_author, ':', 2), '/', 1)) end,
        false)
$$;

-- Whether an object was stored long enough before a time to be more than a temporary file.
create or replace function is_old(p_modified timestamptz, p_at timestamptz) returns boolean
language sql stable parallel safe as $$ select p_modified < p_at - interval '1 hour' $$;

-- The row for a put. It gets its ordinal among the versions of its key from place_version.
create or replace function new_version(p_put put) returns object_version language plpgsql stable as $$
declare
    fresh object_version;
begin
    fresh.bucket_id := p_put.bucket_id;
    fresh.key := p_put.key;
    fresh.commit_id := p_put.commit_id;
    fresh.author := p_put.author;
    fresh.blob_id := (p_put.blob).blob_id;
    fresh.size := p_put.size;
    fresh.etag := p_put.etag;
    fresh.checksums := p_put.checksums;
    fresh.attributes := p_put.attributes;
    fresh.tags := p_put.tags;
    fresh.part_count := 0;
    fresh.delete_marker := false;
    fresh.copied := false;
    if p_put.extras is not null then
        fresh := jsonb_populate_record(fresh, p_put.extras);
    end if;
    return fresh;
end $$;

create or replace function delete_marker_of(p_bucket uuid, p_key text, p_commit uuid, p_author text)
returns object_version language plpgsql stable as $$
declare
    nothing put;
    marker object_version;
begin
    nothing.bucket_id := p_bucket;
    nothing.key := p_key;
    nothing.commit_id := p_commit;
    nothing.size := 0;
    nothing.etag := '';
    marker := new_version(nothing);
    marker.delete_marker := true;
    marker.author := p_author;
    return marker;
end $$;

-- Stores rows as the latest ones of their keys, in place of the present ones. The caller holds the locks of the keys,
-- and adds the replaced rows to the history.
create or replace function store_latest(p_rows object_version[]) returns void language plpgsql as $$
begin
    insert into object_version select * from unnest(p_rows)
    on conflict (bucket_id, key) where latest do update set
        version_id = excluded.version_id, commit_id = excluded.commit_id, origin = excluded.origin,
        ordinal = excluded.ordinal, modified = excluded.modified, since = excluded.since, skew = excluded.skew,
        author = excluded.author, removed_by = excluded.removed_by, by_form = excluded.by_form,
        delete_marker = excluded.delete_marker, copied = excluded.copied,
        blob_id = excluded.blob_id, part_count = excluded.part_count, size = excluded.size, etag = excluded.etag,
        checksums = excluded.checksums, encryption = excluded.encryption, attributes = excluded.attributes,
        tags = excluded.tags, tags_changed = excluded.tags_changed,
        legal_hold = excluded.legal_hold, legal_hold_changed = excluded.legal_hold_changed,
        retention_mode = excluded.retention_mode, retain_until = excluded.retain_until,
        retention_changed = excluded.retention_changed;
end $$;

-- The ordinals of versions contain a time (ordinal_of), so their index also finds the versions of a period. The rows
-- for which that time is not `since`, such as late replicas, record their skew (ADR 74).
create or replace function set_skew() returns trigger language plpgsql as $$
begin
    new.skew := nullif(trunc((new.ordinal >> 20) / 1000::float8 - date_part('epoch', new.since)), 0);
    return new;
end $$;

create or replace trigger set_skew before insert or update on object_version
for each row when (not new.latest) execute function set_skew();

-- The ordinal of some seconds after a time, or the nearest one that exists.
create or replace function ordinal_at(p_time timestamptz, p_seconds float8) returns bigint language sql stable as $$
    select (least(greatest(1000 * (date_part('epoch', p_time) + p_seconds), -(2 ^ 43)), 2 ^ 43 - 1)::bigint << 20)
        + 1048575
$$;

-- The noncurrent versions of a key with `since` in (p_after, p_until], the highest ordinal first. It leaves out those
-- of late_versions. The planner inlines both functions, so they read only as far as their callers do.
create or replace function older_versions(p_bucket uuid, p_key text, p_after timestamptz, p_until timestamptz)
returns setof object_version language sql stable as $$
    select * from object_version
    where bucket_id = p_bucket and key = p_key and not latest and since > p_after and since <= p_until
        and ordinal >= ordinal_at(p_after, -1.1) and ordinal <= ordinal_at(p_until, 1.1 + coalesce((
            select skew from object_version where bucket_id = p_bucket and key = p_key and not latest and skew > 0
            order by skew desc limit 1), 0))
    order by ordinal desc
$$;

-- The noncurrent versions whose ordinals are from before a period, but which arrived or were changed in it.
create or replace function late_versions(p_bucket uuid, p_key text, p_after timestamptz, p_until timestamptz)
returns setof object_version language sql stable as $$
    select * from (
        select * from object_version
        where p_after > '-infinity' and bucket_id = p_bucket and key = p_key and not latest and skew < 0
        order by skew offset 0) as skewed
    where since > p_after and since <= p_until and ordinal < ordinal_at(p_after, -1.1)
$$;

-- No object has changed since this time. Work that only follows such changes can rest, and let the disks sleep.
create or replace function last_change_of_objects() returns timestamptz language sql stable
as $$ select case when exists (select from usage_delta) then now() else changed end from catalogue where only_row $$;
