-- The time of a change that a client makes now. It is later than the former change, also if that one was made at a site
-- whose clock is ahead.
create or replace function time_of_change(p_former timestamptz) returns timestamptz language sql volatile
as $$ select greatest(catalogue_clock(), p_former + interval '1 millisecond') $$;

-- Whether a setting that arrives with a replica replaces the stored one: the later change is valid, and of two at the
-- same time the one with the greater value. So all sites have the same settings in the end, in whatever order the
-- changes arrive. A setting without a time was not changed by a client, or comes from a store that sends no times.
create or replace function is_later_change(
    p_changed timestamptz, p_value text, p_stored_changed timestamptz, p_stored_value text
) returns boolean language sql immutable parallel safe
as $$
    select case
        when p_changed is null or p_stored_changed is null then p_stored_changed is null
        else (p_changed, coalesce(p_value, '') collate "C")
            > (p_stored_changed, coalesce(p_stored_value, '') collate "C")
        end
$$;

-- When the retention of a version was changed. In compliance mode this is its end at the earliest, so an earlier end or
-- another mode never replaces it before.
create or replace function time_of_retention(p_version object_version) returns timestamptz
language sql immutable parallel safe
as $$
    select case when p_version.retention_mode = retention_compliance()
        then greatest(p_version.retention_changed, p_version.retain_until) else p_version.retention_changed end
$$;

-- Whether the retention of a version forbids this one. It can always be extended. Governance mode can be shortened or
-- removed with the permission to bypass it, compliance mode cannot.
create or replace function is_retained(
    p_version object_version, p_mode smallint, p_until timestamptz, p_bypass_governance boolean
) returns boolean language sql stable parallel safe
as $$
    select coalesce(
        p_version.retain_until > clock_timestamp()
            and not coalesce(p_mode = p_version.retention_mode and p_until >= p_version.retain_until, false)
            and (p_version.retention_mode = retention_compliance() or not p_bypass_governance),
        false)
$$;

-- Merges the settings of a replica with those of the stored version.
create or replace function merge_settings(p_stored object_version, p_replica object_version) returns object_version
language plpgsql immutable as $$
declare
    merged object_version := p_stored;
begin
    if is_later_change(
            p_replica.tags_changed, p_replica.tags::text, p_stored.tags_changed, p_stored.tags::text) then
        merged.tags := p_replica.tags;
        merged.tags_changed := p_replica.tags_changed;
    end if;
    if is_later_change(
            p_replica.legal_hold_changed, p_replica.legal_hold::text,
            p_stored.legal_hold_changed, p_stored.legal_hold::text) then
        merged.legal_hold := p_replica.legal_hold;
        merged.legal_hold_changed := p_replica.legal_hold_changed;
    end if;
    if is_later_change(
                time_of_retention(p_replica),
                concat(p_replica.retention_mode, extract(epoch from p_replica.retain_until)),
                time_of_retention(p_stored),
                concat(p_stored.retention_mode, extract(epoch from p_stored.retain_until)))
            -- A retention without a time can only be extended.
            and (p_replica.retention_changed is not null
                or p_replica.retain_until > coalesce(p_stored.retain_until, '-infinity')) then
        merged.retention_mode := p_replica.retention_mode;
        merged.retain_until := p_replica.retain_until;
        merged.retention_changed := p_replica.retention_changed;
    end if;
    return merged;
end $$;

-- Stores the tags, the attributes and the object lock of an existing version. The caller holds the lock of the key.
create or replace function store_settings(p_stored object_version, p_changed object_version, p_author text)
returns void language plpgsql as $$
begin
    -- Locks protect a version and are no part of its state.
    if not is_same_state(p_stored, p_changed) then
        perform require_room_for_metadata(p_stored.bucket_id);
        p_changed.since := keep_former_settings(p_stored, p_author);
        perform note_usage(
            p_stored.bucket_id, p_metadata_bytes => metadata_size(p_changed) - metadata_size(p_stored));
    end if;
    if p_changed.latest then
        update object_version set
            tags = p_changed.tags, tags_changed = p_changed.tags_changed, retention_mode = p_changed.retention_mode,
            retain_until = p_changed.retain_until, retention_changed = p_changed.retention_changed,
            legal_hold = p_changed.legal_hold, legal_hold_changed = p_changed.legal_hold_changed,
            attributes = p_changed.attributes, since = p_changed.since
        where bucket_id = p_changed.bucket_id and key = p_changed.key and latest;
    else
        update object_version set
            tags = p_changed.tags, tags_changed = p_changed.tags_changed, retention_mode = p_changed.retention_mode,
            retain_until = p_changed.retain_until, retention_changed = p_changed.retention_changed,
            legal_hold = p_changed.legal_hold, legal_hold_changed = p_changed.legal_hold_changed,
            attributes = p_changed.attributes, since = p_changed.since
        where bucket_id = p_changed.bucket_id and key = p_changed.key and version_id = p_changed.version_id
            and not latest;
    end if;
end $$;

-- Merges the tags and the object lock of a replica into the version, which is stored already. They are not replicated
-- again. p_etag and p_modified are those of tag_object.
create or replace function merge_replica(
    p_bucket uuid, p_key text, p_version uuid, p_tags jsonb, p_extras jsonb, p_bypass_governance boolean,
    p_etag text, p_modified timestamptz, p_author text,
    out outcome text, out version_id uuid
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    stored object_version;
    replica object_version;
    merged object_version;
begin
    perform lock_key(p_bucket, p_key);
    perform settle_key(p_bucket, p_key);
    stored := find_version(p_bucket, p_key, p_version);
    if stored.key is null then
        outcome := 'NO_SUCH_VERSION';
        return;
    elsif stored.etag <> p_etag or date_trunc('milliseconds', stored.modified) <> p_modified then
        outcome := 'CONFLICT';
        return;
    end if;
    if p_extras is not null then
        replica := jsonb_populate_record(replica, p_extras);
    end if;
    replica.tags := p_tags;
    merged := merge_settings(stored, replica);
    -- The time of a change is only a claim of the other store. If its clock is right, it can send the change again
    -- later.
    if is_retained(stored, merged.retention_mode, merged.retain_until, p_bypass_governance) then
        outcome := 'OBJECT_LOCKED';
        return;
    end if;
    if merged is distinct from stored then
        perform store_settings(stored, merged, p_author), add_setting_events(stored, merged, 'REPLICATION', p_author);
    end if;
    outcome := 'OK';
    version_id := stored.version_id;
end $$;

-- Null if the row that was found for p_version is an object, otherwise the outcome.
create or replace function check_object(p_found object_version, p_version uuid) returns text
language sql immutable parallel safe as $$
    select case
        when not p_found.delete_marker then null
        when p_version is null then 'NO_SUCH_KEY'
        when p_found.delete_marker then 'METHOD_NOT_ALLOWED'
        else 'NO_SUCH_VERSION' end
$$;

-- Locks a key, and returns the version whose settings a client wants to change, or the reason why it cannot.
create or replace function lock_object(
    p_bucket uuid, p_key text, p_version uuid, p_etag text, p_modified timestamptz,
    out refusal text, out version object_version
) language plpgsql as $$
begin
    perform lock_key(p_bucket, p_key);
    perform from bucket where bucket_id = p_bucket and not closed;
    if not found then
        refusal := 'NO_SUCH_BUCKET';
        return;
    end if;
    perform settle_key(p_bucket, p_key);
    version := find_version(p_bucket, p_key, p_version);
    refusal := coalesce(check_object(version, p_version), case
        when version.etag <> p_etag or date_trunc('milliseconds', version.modified) <> p_modified then 'CONFLICT' end);
end $$;

-- Replaces the tags of a version; null removes them. Data, entity tag and time of modification stay. If p_etag and
-- p_modified are given, a version that was overwritten since then is not changed.
create or replace function tag_object(
    p_bucket uuid, p_key text, p_version uuid, p_tags jsonb,
    p_etag text, p_modified timestamptz, p_author text,
    out outcome text, out version_id uuid
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    stored object_version;
    changed object_version;
    locked record;
begin
    select * into locked from lock_object(p_bucket, p_key, p_version, p_etag, p_modified);
    if locked.refusal is not null then
        outcome := locked.refusal;
        return;
    end if;
    stored := locked.version;
    changed := stored;
    changed.tags := p_tags;
    changed.tags_changed := time_of_change(stored.tags_changed);
    perform store_settings(stored, changed, p_author), add_setting_events(stored, changed, null, p_author);
    -- Also if they are the same as before: other tags, set earlier at another site, may still arrive.
    perform add_unreplicated_version(stored, true, true);
    outcome := 'OK';
    version_id := stored.version_id;
end $$;

-- Replaces the access control list of a version; an empty text removes it. It is stored among the attributes and is
-- copied, completed and returned with them. Data, entity tag and time of modification stay. p_etag and p_modified are
-- those of tag_object.
create or replace function put_object_acl(
    p_bucket uuid, p_key text, p_version uuid, p_acl text,
    p_etag text, p_modified timestamptz, p_author text,
    out outcome text, out version_id uuid
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    stored object_version;
    changed object_version;
    locked record;
begin
    select * into locked from lock_object(p_bucket, p_key, p_version, p_etag, p_modified);
    if locked.refusal is not null then
        outcome := locked.refusal;
        return;
    end if;
    stored := locked.version;
    changed := stored;
    changed.attributes := nullif(
        case when p_acl = '' then stored.attributes - 'acl'
            else coalesce(stored.attributes, '{}') || jsonb_build_object('acl', p_acl) end,
        '{}');
    perform store_settings(stored, changed, p_author), add_setting_events(stored, changed, null, p_author);
    outcome := 'OK';
    version_id := stored.version_id;
end $$;

-- Changes retention and legal hold of a version. p_set_retention without a mode removes the retention; a null legal
-- hold leaves the present one.
create or replace function hold_object(
    p_bucket uuid, p_key text, p_version uuid, p_set_retention boolean, p_mode smallint, p_until timestamptz,
    p_legal_hold boolean, p_bypass_governance boolean, p_author text,
    out outcome text, out version_id uuid
) language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    v object_version;
    locked record;
begin
    select * into locked from lock_object(p_bucket, p_key, p_version, null, null);
    if locked.refusal is not null then
        outcome := locked.refusal;
        return;
    end if;
    v := locked.version;
    if p_set_retention then
        if is_retained(v, p_mode, p_until, p_bypass_governance) then
            outcome := 'OBJECT_LOCKED';
            return;
        end if;
        v.retention_changed := time_of_change(time_of_retention(v));
        v.retention_mode := p_mode;
        v.retain_until := p_until;
        v.retention_changed := time_of_retention(v);
    end if;
    if p_legal_hold is not null then
        v.legal_hold := p_legal_hold;
        v.legal_hold_changed := time_of_change(v.legal_hold_changed);
    end if;
    perform store_settings(v, v, p_author), add_setting_events(locked.version, v, null, p_author),
        add_unreplicated_version(v, true, true);
    outcome := 'OK';
    version_id := v.version_id;
end $$;
