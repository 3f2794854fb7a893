-- Which authors did what. An edit is what one request, or one change, did to one key. Edits are not stored: they follow
-- from the times at which rows arrived and left (ADR 30).

-- The last p_limit edits (null: all) of a key in (p_after, p_until], the newest first. Kinds are named as in the
-- message Edit. `modified` is that of the row that arrived, if any. `noncurrent` edits concern only an older version.
create or replace function edits_of(b bucket, p_key text, p_after timestamptz, p_until timestamptz, p_limit integer)
returns table (
    at timestamptz, author text, kind text, version_id uuid, size bigint, modified timestamptz, noncurrent boolean)
language plpgsql stable as $$
begin
    return query
    with kept (since, until, version) as (
        select o.since, null::timestamptz, o::object_version from object_version o
        where o.bucket_id = b.bucket_id and o.key = p_key and o.latest
        union all
        select b.published, null, o::object_version from object_version o
        where b.published is not null and o.bucket_id = b.change_id and o.key = p_key and o.latest
        union all
        (select o.since, null, o from older_versions(b.bucket_id, p_key, p_after, p_until) o
        where b.versioning <> versioning_off() limit p_limit)
        union all
        select o.since, null, o from late_versions(b.bucket_id, p_key, p_after, p_until) o
        where b.versioning <> versioning_off()
        union all
        (select h.since, h.until, h.version from object_history h
        where h.bucket_id = b.bucket_id and h.key = p_key and h.until > p_after and h.until <= p_until
        order by h.until desc limit p_limit)
        union all
        select h.since, null, h.version from object_history h
        where p_until < 'infinity' and h.bucket_id = b.bucket_id and h.key = p_key and h.until > p_until
            and h.since > p_after and h.since <= p_until
    ), arrived as (
        select k.since as at, content_id(k.version) as content, (k.version).author, (k.version).delete_marker,
            (k.version).version_id, (k.version).size, (k.version).modified, (k.version).ordinal
        from kept k where k.since > p_after and k.since <= p_until
    ), gone as (
        select k.until as at, content_id(k.version) as content, (k.version).removed_by, (k.version).delete_marker,
            (k.version).version_id, (k.version).size, (k.version).latest, (k.version).ordinal
        from kept k where k.until is not null)
    select coalesce(a.at, g.at),
        -- A row keeps its author when its tags change.
        case when g.at is null then a.author else g.removed_by end,
        case
            when a.at is null and g.delete_marker then 'UNDELETED'
            when a.at is null or a.delete_marker then 'DELETED'
            when a.content = g.content and a.ordinal = g.ordinal then 'UPDATED'
            else 'WRITTEN' end,
        coalesce(a.version_id, g.version_id), coalesce(a.size, g.size), a.modified,
        g.latest is false and (a.at is null or a.ordinal = g.ordinal)
    from arrived a full join gone g on g.at = a.at
    order by 1 desc limit p_limit;
end $$;

-- The edits of a key for clients. Before the beginning of the history, only the writing of remaining rows is known.
create or replace function list_edits(p_bucket uuid, p_key text, p_limit integer)
returns table (at timestamptz, author text, kind text, version_id uuid, size bigint) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
begin
    return query
    select case when e.at > b.history_from or e.kind = 'UPDATED' then e.at else e.modified end,
        e.author, e.kind, e.version_id, e.size
    from bucket b, edits_of(b, p_key, '-infinity', 'infinity', p_limit) e
    where b.bucket_id = p_bucket and (e.at > b.history_from or e.modified is not null) order by 1 desc;
end $$;

-- Whether an undo takes back the edits of an author.
create or replace function selects_author(c bucket_change, p_author text) returns boolean
language sql immutable parallel safe
as $$ select c.undo_by is null or is_by(p_author, c.undo_by, split_part(c.author, ':', 1)) $$;

-- Whether other edits than those of an undo have deleted a key again after p_after. Undos do not count, so that the
-- edits of several authors can be undone one after the other. More than p_limit deletions are not examined.
create or replace function was_deleted_again(
    c bucket_change, b bucket, p_key text, p_after timestamptz, p_limit integer
) returns boolean language plpgsql stable as $$
declare
    times timestamptz[] := array(
        select at from edits_of(b, p_key, p_after, c.cut, null)
        where kind = 'DELETED' and not noncurrent and not (at <= c.undo_until and selects_author(c, author)));
begin
    return cardinality(times) > p_limit or exists (
        select from unnest(times) as at
        where not exists (select from bucket_change where bucket_id = b.bucket_id and kind = 'UNDO' and published = at)
            and is_object(version_in(layers_of(b.bucket_id, at - interval '1 microsecond'), p_key))
            and not is_object(version_in(layers_of(b.bucket_id, at), p_key)));
end $$;

-- Whether another author, except a lifecycle rule, has deleted this object as a noncurrent version after p_after.
create or replace function was_version_deleted(c bucket_change, b bucket, p_version object_version, p_after timestamptz)
returns boolean language plpgsql stable as $$
begin
    return exists (
        select from (
            select until from object_history h
            where h.bucket_id = b.bucket_id and h.key = p_version.key and h.until > p_after
                and (h.version).version_id = p_version.version_id and content_id(h.version) = content_id(p_version)
                and not (h.version).latest and (h.version).removed_by <> ':lifecycle:'
                and not selects_author(c, (h.version).removed_by)
            order by until desc limit 1) as removal,
            edits_of(b, p_version.key, until - interval '1 microsecond', until, null) e
        where e.noncurrent and e.kind = 'DELETED');
end $$;

-- A time from p_after on, after which a key has roughly p_edits edits until p_until.
create or replace function start_of_edits(
    b bucket, p_key text, p_after timestamptz, p_until timestamptz, p_edits integer
) returns timestamptz language plpgsql stable as $$
begin
    return greatest(
        p_after,
        (select since from older_versions(b.bucket_id, p_key, p_after, p_until)
        where b.versioning <> versioning_off() and since < p_until offset p_edits limit 1),
        (select until from object_history
        where bucket_id = b.bucket_id and key = p_key and until > p_after and until < p_until
        order by until desc offset p_edits limit 1),
        (select since from object_history
        where b.versioning <> versioning_off() and bucket_id = b.bucket_id and key = p_key and until > p_until
            and since > p_after and since < p_until
        order by since desc offset p_edits limit 1));
end $$;

-- The last time until p_until at which an author whom an undo selects, or without p_selected another one, may have
-- edited a key; null if there is none. It looks only at authors, which costs a fraction of deriving the edits.
create or replace function last_edit_by(
    c bucket_change, p_key text, p_until timestamptz, p_selected boolean, out at timestamptz, out rows_read bigint
) language plpgsql stable set enable_sort = off set jit = off as $$
begin
    select max(greatest(
            case when selects_author(c, author) = p_selected then arrived end,
            case when selects_author(c, removed_by) = p_selected and latest then gone end)),
        coalesce(sum(row_count), 0)
    into at, rows_read
    from (
        select (version).author, (version).removed_by, (version).latest, max(since) as arrived,
            max(until) filter (where until <= p_until) as gone, count(*) as row_count
        from object_history where bucket_id = c.bucket_id and key = p_key and until > c.source_at and since <= p_until
        group by 1, 2, 3
        union all
        select author, null, null, max(since), null, count(*)
        from (
            select author, since from find_version(c.bucket_id, p_key, null) where since <= p_until
            union all
            select author, since from older_versions(c.bucket_id, p_key, c.source_at, p_until)
            union all
            select author, since from late_versions(c.bucket_id, p_key, c.source_at, p_until)) as versions
        group by author) as authors;
end $$;

-- Finds the last run of edits of a key that an undo selects, and returns the rows of the key before and after it. Both
-- are null if there is no such run. p_first is the row at the time since which the undo looks. Edits that left the key
-- as it was, such as a second delete marker, neither begin nor interrupt a run. Nor do the tags that others put on
-- content with which the author has replaced an object.
--
-- If the run ends with a deletion, `deleted` is its object, and `deleted_again` tells whether the key was written and
-- deleted afterwards. It is also true if another author, except a lifecycle rule, has deleted the version that would
-- return. `effort` estimates the rows read.
--
-- The edits are read backwards in growing pages, from p_page on. Between two pages, it skips the edits that can neither
-- begin nor end the run.
create or replace function last_run(
    c bucket_change, b bucket, p_key text, p_first object_version, p_present object_version, p_page integer,
    out before object_version, out after object_version, out deleted object_version, out deleted_again boolean,
    out effort bigint
) language plpgsql stable as $$
declare
    comparison_effort constant integer := 25;
    comparisons_left integer := 100;
    in_run boolean := false;
    run_start timestamptz := c.source_at;
    page_start timestamptz;
    page_end timestamptz := c.cut;
    edits bigint := 0;
    skipped bigint;
    edit record;
    former object_version;
    result object_version;
    -- The run begins after this row of another author, unless an earlier edit of the run has brought its content.
    tagged object_version;
begin
    effort := 0;
    deleted_again := false;
    <<pages>>
    while page_end > c.source_at loop
        page_start := start_of_edits(b, p_key, c.source_at, page_end, p_page);
        for edit in
            select e.at, e.noncurrent, e.at <= c.undo_until and selects_author(c, e.author) as selected,
                count(*) over () as in_page
            from edits_of(b, p_key, page_start, page_end, null) e
        loop
            edits := edits + 1;
            effort := effort + 1;
            continue when edit.noncurrent or edit.selected = in_run and not is_object(tagged);
            effort := effort + comparison_effort + greatest(edits, edit.in_page);
            result := version_in(layers_of(b.bucket_id, edit.at), p_key);
            former := version_in(layers_of(b.bucket_id, edit.at - interval '1 microsecond'), p_key);
            comparisons_left := comparisons_left - 1;
            continue when comparisons_left > 0 and is_same_state(former, result);
            if not in_run then
                in_run := true;
                before := p_first;
                after := result;
                deleted := case when not is_object(after) then former end;
                -- If the key has an object again, that is a conflict anyway.
                if edits > 1 and not is_object(after) and not is_object(p_present) then
                    effort := effort + edits * (comparison_effort + edits);
                    deleted_again := was_deleted_again(c, b, p_key, edit.at, comparisons_left);
                end if;
            elsif comparisons_left <= 0 or not edit.selected and not is_same_but_tags(former, result) then
                before := result;
                run_start := edit.at;
                exit pages;
            elsif not is_object(tagged) then
                tagged := result;
            elsif loses_content(former, result) then
                tagged := null;
            end if;
        end loop;
        page_end := page_start;
        p_page := 4 * p_page;
        if page_end > c.source_at and not is_object(tagged) then
            select * into page_end, skipped from last_edit_by(c, p_key, least(page_end, c.undo_until), not in_run);
            edits := edits + skipped;
            effort := effort + skipped;
        end if;
    end loop;
    if is_object(tagged) then
        before := tagged;
    end if;
    result := case when is_object(before) then before else deleted end;
    if b.versioning <> versioning_off() and is_object(result) then
        deleted_again := deleted_again or was_version_deleted(c, b, result, run_start);
    end if;
end $$;

-- The change that an undo takes back, if its period is exactly the publication of one. Otherwise null.
create or replace function undone_change(c bucket_change) returns bucket_change language plpgsql stable as $$
begin
    return (
        select u from bucket_change u
        where u.bucket_id = c.bucket_id and u.published = c.undo_until
            and u.published = c.source_at + interval '1 microsecond');
end $$;

-- Completes a new undo. It needs every edit since its first time, which only the history has.
create or replace function new_undo(c bucket_change, r change_request) returns bucket_change
language plpgsql stable as $$
declare
    earliest timestamptz := (select history_from from bucket where bucket_id = c.bucket_id);
    unreliable tstzmultirange := unreliable_times_of(c.bucket_id);
begin
    if c.source_at < earliest and is_snapshot_name(r.source_at) then
        perform refuse('INVALID_ARGUMENT', format(
            'the snapshot "%s" is older than the history, which begins at %s: choose a time, or restore the snapshot',
            r.source_at, time_text(earliest)));
    end if;
    c.source_at := greatest(c.source_at, earliest);
    c.undo_by := r.undo_by;
    if not is_snapshot_name(r.undo_until) then
        c.undo_until := r.undo_until::timestamptz;
        -- A publication is a cut, so its position among the edits is known even if the clock was wrong.
        if (undone_change(c)).change_id is not null then
            return c;
        end if;
    end if;
    c.undo_until := resolve_time(c.bucket_id, r.undo_until);
    if c.undo_until < c.source_at then
        perform refuse('INVALID_ARGUMENT', format(
            'the period ends at %s, before it begins at %s', time_text(c.undo_until), time_text(c.source_at)));
    elsif upper(unreliable) > c.source_at then
        perform refuse('INVALID_ARGUMENT', format(
            'the clock of the database was wrong, so the order of the changes until %s is unknown:'
            ' choose a later time, or restore a snapshot', time_text(upper(unreliable) + interval '1 second')));
    end if;
    return c;
end $$;

-- The last bursts that the history covers, the newest first. A burst ends when its author pauses for over a minute.
-- first_removal is the time of its first deletion or overwrite, or null. removal_count has no authors, so that time is
-- up to a minute too early if another author has removed objects just before.
create or replace function bursts_of(p_bucket uuid, p_limit integer) returns table (
    author text, started timestamptz, ended timestamptz, written bigint, deleted bigint, first_removal timestamptz
) language plpgsql stable set jit = off as $$
#variable_conflict use_column
declare
    most_counts constant integer := 20000;
    earliest timestamptz := (select history_from from bucket where bucket_id = p_bucket);
begin
    return query
    with counts as (
        (select author, first_change, last_change, written, deleted,
            case when removed > 0 then first_change end as removing_from,
            -- removal_count lacks some deletions, such as those of lifecycle rules.
            case when deleted > removed then first_change end as exact_removal
        from edit_count
        where bucket_id = p_bucket and minute > earliest - interval '2 minutes' order by minute desc limit most_counts)
        union all
        select coalesce(author, ''), min(first_changed), max(changed), sum(written), sum(deleted), null,
            min(first_changed) filter (where removed + deleted > 0)
        from usage_delta
        where bucket_id = p_bucket and first_changed is not null group by 1, date_trunc('minute', first_changed)
    ), marked as (
        select *, first_change - interval '1 minute' > max(last_change) over (
            partition by author order by first_change rows between unbounded preceding and 1 preceding) as begins
        from counts where last_change > earliest
    ), numbered as (
        select *, count(*) filter (where begins) over (partition by author order by first_change) as burst from marked
    ), bursts as (
        select author, min(first_change) as started, max(last_change) as ended, sum(written)::bigint as written,
            sum(deleted)::bigint as deleted, min(removing_from) as removing_from, min(exact_removal) as exact_removal
        from numbered group by author, burst order by 3 desc limit p_limit)
    select author, started, ended, written, deleted, least(exact_removal, greatest(removing_from, (
        select min(r.first_change) from removal_count r
        where r.bucket_id = p_bucket and r.first_change <= ended
            and r.minute between date_trunc('minute', removing_from) and removing_from + interval '1 minute')))
    from bursts order by ended desc;
end $$;

create or replace function forget_edit_counts(p_memory interval, p_limit integer) returns integer
language plpgsql set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    forgotten integer;
begin
    delete from edit_count where ctid = any (array(
        select ctid from edit_count where minute < now() - p_memory limit p_limit for update skip locked));
    get diagnostics forgotten = row_count;
    return forgotten;
end $$;
