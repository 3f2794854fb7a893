-- Rows name their authors, and the changes of one author can be undone. An author is the text ACCOUNT:NAME:ACCESS_KEY,
-- or null in the rows of earlier releases. Only those releases use object_version.written_by.

-- Writers use these tables in different orders, so the migration waits for none of them while it holds another.
do $$
begin
    for attempt in 1 .. 600 loop
        begin
            lock table object_version;
            lock table usage_delta, bucket_change nowait;
            return;
        exception when lock_not_available or deadlock_detected then
            perform pg_sleep(0.05);
        end;
    end loop;
end $$;

alter table object_version
    -- True if an HTML form has uploaded the content, otherwise null. It only decides the type of the event.
    add column by_form boolean,
    -- The author that wrote the version or the delete marker, or that started the change that brought it.
    add column author text collate "C",
    -- Only in the history and on the way there: the author that deleted or replaced the row, or changed its settings.
    add column removed_by text collate "C";

alter table usage_delta
    add column author text collate "C",
    -- The time of the first edit that the row counts, while `changed` is that of the last. Null if it counts none.
    add column first_changed timestamptz,
    add column written integer not null default 0,
    add column deleted integer not null default 0;

-- The edits of each author, per minute. The author is empty if it is unknown.
create table edit_count (
    bucket_id uuid not null,
    minute timestamptz not null,
    author text collate "C" not null,
    first_change timestamptz not null,
    last_change timestamptz not null,
    written bigint not null,
    deleted bigint not null,
    -- As in usage_delta.
    removed bigint not null,
    primary key (bucket_id, minute, author)
);
create index edit_count_by_age on edit_count (minute);

alter table bucket_change
    drop constraint bucket_change_kind_check,
    add constraint bucket_change_kind_check check (kind in ('RESTORE', 'UNDELETE', 'MERGE', 'EXTRACT', 'UNDO')),
    add column author text,
    -- An undo takes back the edits in (source_at, undo_until] whose authors match undo_by, or all if that is null.
    add column undo_by text,
    add column undo_until timestamptz,
    -- The conflicts of an undo, which do not stop it: their number and their first keys.
    add column skipped bigint not null default 0,
    add column skipped_keys text[] not null default '{}';

-- What a change_request says about authors. undo_until is a point in time.
create type change_authors as (author text, undo_by text, undo_until text);
