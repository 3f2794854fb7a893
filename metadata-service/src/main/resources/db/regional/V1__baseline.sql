-- The catalogue of a region: object versions, blobs, uploads. The functions that work on it are in the repeatable
-- migrations. Keys compare byte by byte (collate "C"), which in UTF-8 is the order of code points.
--
-- Edit this file in place until a release contains it. From then on, every change needs a file with the next number
-- (docs/adr/0021-tables-versioned-functions-repeatable.md).

do $$
begin
    if current_setting('server_encoding') <> 'UTF8' then
        raise exception 'the regional database is encoded in %, and keys need UTF8: create it with ENCODING ''UTF8''',
            current_setting('server_encoding');
    end if;
end $$;

------------------------------------------------------------------------------------------------------------------------
-- The catalogue and its buckets
------------------------------------------------------------------------------------------------------------------------

-- The identity of this catalogue, and how far it has come. Drives remember both. A catalogue whose epoch is lower than
-- the drives remember was restored from a backup: sweeps and reclaims stop until an operator confirms it.
create table catalogue (
    only_row boolean primary key default true check (only_row),
    catalogue_id uuid not null default gen_random_uuid(),
    epoch bigint not null default 1,
    -- The id of the transaction that has last advanced the epoch.
    advanced_by bigint not null default 0,
    -- When changes of objects were last added to the usage.
    changed timestamptz not null default now(),
    -- Set while sweeps and reclaims are halted. The epoch advances meanwhile and may reach what the drives remember, so
    -- the halt is a state of its own.
    seen_epoch bigint,
    halted_at timestamptz,
    -- A part of every cursor. It changes when the catalogue is restored.
    cursor_salt bigint not null default 0,
    -- Encrypts all entity tags and checksums in this database, and is itself encrypted with the key that has this id.
    digest_key bytea,
    digest_key_id text
);
insert into catalogue default values;

-- The row of a closed bucket stays, so that a late commit is refused.
create table bucket (
    bucket_id uuid primary key,
    -- 0 off, 1 enabled, 2 suspended
    versioning smallint not null check (versioning between 0 and 2),
    closed boolean not null default false,
    -- Set if changes of the bucket's objects create events: its name and its notification configuration.
    name text,
    notifications text,
    -- When the last replica arrived, to the minute.
    replica_received timestamptz,
    -- Null: the default of the installation.
    history_retention interval,
    -- No row is missing for this time and later ones.
    history_from timestamptz not null default now(),
    -- Whether rows were deleted, so that history_from is no longer the creation of the bucket.
    history_truncated boolean not null default false,
    -- The value of history_from after rows were last deleted early: for lack of space, and because of a quota.
    shortened_for_space timestamptz,
    shortened_for_quota timestamptz,
    -- The time that cut_bucket returned last. All later changes have a later time.
    cut timestamptz not null default '-infinity',
    -- Of a branch: keys without a row of their own have the state that this bucket had at that time.
    base_id uuid,
    base_at timestamptz,
    -- Of a branch: the time of its state that was merged last.
    merged_at timestamptz,
    -- Of a branch or a staging bucket.
    expires timestamptz,
    -- A branch that was deleted with its objects.
    discarded boolean not null default false,
    -- The running change, and the time from which its staged rows are visible.
    change_id uuid,
    published timestamptz,
    -- Until then, only an administrator of the history can begin a change (reserve_bucket).
    reserved_until timestamptz,
    -- The rows of the bucket alone do not tell its state, or writers have to note their keys.
    layered boolean not null generated always as (base_id is not null or change_id is not null) stored,
    -- When clients began to delete or overwrite unusually many objects.
    mass_deletion timestamptz,
    -- The end of its period, and the highest number of objects that were lost in it.
    mass_deletion_until timestamptz,
    mass_deletion_objects bigint not null default 0,
    -- When the background last checked whether the objects are back.
    mass_deletion_checked timestamptz,
    -- Earlier removals were undone or dismissed, and are not reported again.
    mass_deletion_cleared timestamptz not null default '-infinity',
    -- A mass deletion that could no longer be undone when the present one began. It is reported again after that one.
    earlier_mass_deletion timestamptz,
    earlier_mass_deletion_objects bigint not null default 0,
    -- The times for which a wrong clock has made the history unreliable.
    unreliable_times tstzmultirange not null default '{}',
    -- Of a staging bucket: the bucket for which it counts.
    target_id uuid,
    -- Copies of the limits of the tenant; null if there is none.
    max_history interval,
    max_lock interval,
    -- The metadata alone exceeds the quota of the bucket or of its tenant.
    metadata_over_quota boolean not null default false,
    -- Whether writes add events to the change feed.
    has_feed boolean not null default false
);
create index bucket_by_expiry on bucket (expires) where expires is not null;
create index bucket_with_mass_deletion on bucket (mass_deletion) where mass_deletion is not null;
create index bucket_by_target on bucket (target_id) where target_id is not null;
create index bucket_by_base on bucket (base_id, base_at) where base_id is not null;

-- Tasks that follow from a transaction; a relay moves them to the queue in the global database. type: see task_type().
create table outbox (
    id bigint generated always as identity primary key,
    type smallint not null,
    subject text not null,
    due timestamptz not null
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_insert_scale_factor = 0.05);

------------------------------------------------------------------------------------------------------------------------
-- Objects, blobs and uploads. docs/CATALOGUE.md follows a put through these tables.
------------------------------------------------------------------------------------------------------------------------

-- Versions and delete markers. version_id is the id that clients see, all zeros for the null version; commit_id is the
-- gateway's id of the commit that made the row. An object of one piece names its blob here, the blobs of a multipart
-- object are in version_part. The latest version of a key has the highest ordinal; when it is deleted, the next one
-- becomes latest.
create table object_version (
    bucket_id uuid not null,
    version_id uuid not null,
    commit_id uuid not null,
    blob_id uuid,
    size bigint not null check (size >= 0),
    ordinal bigint not null,
    modified timestamptz not null,
    -- When the row got this state, by the catalogue's clock.
    since timestamptz not null,
    part_count integer not null,
    latest boolean not null,
    delete_marker boolean not null,
    -- The version refers to blobs that another commit brought.
    copied boolean not null,
    legal_hold boolean,
    -- 1 governance, 2 compliance
    retention_mode smallint,
    retain_until timestamptz,
    key text collate "C" not null,
    etag text not null,
    -- ALGORITHM:BASE64, followed by -PARTS if it is composite. Commas separate several.
    checksums text,
    attributes jsonb,
    tags jsonb,
    encryption jsonb,
    -- When clients changed the tags, the retention and the legal hold of a version, by the clock of their site. Null:
    -- never since the version was written.
    tags_changed timestamptz,
    retention_changed timestamptz,
    legal_hold_changed timestamptz,
    -- The commit that brought the content, if the row was cloned by a restore, a branch or a change of its tags.
    origin uuid,
    -- True if an HTML form has uploaded the content, otherwise null. It only decides the type of the event.
    by_form boolean,
    -- The author that wrote the version or the delete marker, or that started the change that brought it.
    -- An author is the text ACCOUNT:NAME:ACCESS_KEY, or null if it is unknown.
    author text collate "C",
    -- Only in the history and on the way there: the author that deleted or replaced the row, or changed its settings.
    removed_by text collate "C",
    -- Of a noncurrent version: the whole seconds by which the time in its ordinal is after `since`, or null for none.
    skew double precision
) partition by hash (bucket_id);

do $$
begin
    for remainder in 0..15 loop
        -- The fill factor leaves room for updates in place: they change no indexed column and need no index entry.
        execute format(
            'create table object_version_%s partition of object_version for values with (modulus 16, remainder %s)
                with (fillfactor = 95, autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05)',
            remainder, remainder);
    end loop;
end $$;

-- Serves look-ups and listings, and allows one latest version per key. It is the only index that holds an entry for an
-- object in a bucket without versioning; the others hold older versions only.
create unique index object_version_latest on object_version (bucket_id, key) where latest;
create unique index object_version_older on object_version (bucket_id, key, ordinal desc) where not latest;
create unique index object_version_older_by_id on object_version (bucket_id, key, version_id) where not latest;
create index object_version_skewed on object_version (bucket_id, key, skew) where not latest and skew is not null;

-- The parts of a multipart object, in order. An empty part has no blob.
create table version_part (
    bucket_id uuid not null,
    commit_id uuid not null,
    part_number integer not null,
    start bigint not null,
    size bigint not null,
    blob_id uuid,
    etag text not null,
    checksums text,
    primary key (bucket_id, commit_id, part_number)
);

-- Bytes on drives. placement has the ids of the drive and the shard for each slot (slots_of). A forgotten blob stays as
-- a tombstone for as long as its shards could still be committed, so that a repeated commit finds that it was applied.
create table blob (
    blob_id uuid primary key,
    length bigint not null,
    born timestamptz not null,
    dead_at timestamptz,
    repair_noted timestamptz,
    refs integer not null check (refs >= 0),
    placement_version integer not null default 0,
    unit_bytes integer not null,
    data smallint not null,
    parity smallint not null,
    -- 1 live, 2 dead, 3 forgotten
    state smallint not null check (state between 1 and 3),
    placement bytea not null,
    -- In a row with the shards that a drain or rebalancing has replaced: the blob to which they belonged. They are not
    -- kept for longer than that blob.
    retired_from uuid,
    -- The SHA-256 of the plain content, if the gateway has computed it. It proves that a replica has the same content.
    sha256 bytea,
    -- Shards that were reported as corrupt or missing. An id has no meaning once the shard has left the placement.
    damaged_shards uuid[],
    check ((state = 1) = (refs > 0))
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05);
create index blob_forgotten on blob (born) where state = 3;
create index blob_dead on blob (dead_at) where state = 2;
create index blob_retired on blob (retired_from) where retired_from is not null;

-- The id of a shard is derived from the id of its blob, so the sweep finds the blob without an index of all shards,
-- which would be the largest cost of an object. This table holds the shards with other ids, made by repair and
-- rebalance.
create table stray_shard (
    shard_id uuid not null,
    drive_id uuid not null,
    blob_id uuid not null,
    primary key (shard_id, drive_id)
);

-- Commits of empty objects and copies whose version is gone. No blob remembers them; a repeated commit finds its row
-- here and changes nothing.
create table spent_commit (
    commit_id uuid primary key,
    bucket_id uuid not null,
    version_id uuid not null,
    modified timestamptz not null,
    size bigint not null,
    etag text not null,
    spent timestamptz not null default now()
);
create index spent_commit_by_age on spent_commit (spent);

-- How far the lifecycle rules of a bucket were evaluated, as a message LifecycleProgress of scans.proto.
create table lifecycle_scan (
    bucket_id uuid primary key,
    progress bytea not null
);

-- The keys of large buckets that become due before the next scan. They are evaluated again before any deletion.
create table lifecycle_key (
    bucket_id uuid not null,
    due_millis bigint not null,
    key text collate "C" not null,
    primary key (key, bucket_id)
);
create index lifecycle_key_due on lifecycle_key (bucket_id, due_millis);

create table upload (
    bucket_id uuid not null,
    upload_id text collate "C" not null,
    key text collate "C" not null,
    initiated timestamptz not null,
    initiated_by uuid,
    attributes jsonb,
    tags jsonb,
    -- Columns of the object_version to be made: retention, legal hold, encryption.
    extras jsonb,
    checksum_algorithm text,
    checksum_full_object boolean not null,
    -- The answer to CompleteMultipartUpload; a repeated request gets the same one.
    completed timestamptz,
    completed_version_id uuid,
    completed_size bigint,
    completed_etag text,
    completed_checksums text,
    -- The conditions with which an upload was created. They are checked when it is completed.
    if_match text,
    if_none_match text,
    if_unmodified_since timestamptz,
    primary key (bucket_id, upload_id)
);
create unique index upload_pending on upload (bucket_id, key, upload_id) where completed is null;
create index upload_completed on upload (completed) where completed is not null;

create table upload_part (
    bucket_id uuid not null,
    upload_id text collate "C" not null,
    part_number integer not null check (part_number between 1 and 10000),
    size bigint not null,
    blob_id uuid,
    modified timestamptz not null,
    etag text not null,
    checksums text,
    primary key (bucket_id, upload_id, part_number)
);

------------------------------------------------------------------------------------------------------------------------
-- The records that the functions for writes take. SqlRecord lists their attributes for Java.
------------------------------------------------------------------------------------------------------------------------

-- The conditional headers of a request.
create type preconditions as (
    if_match text,
    if_none_match text,
    if_modified_since timestamptz,
    if_unmodified_since timestamptz
);

-- Shards that are on the drives, and not yet in the catalogue. Most attributes are columns of `blob`.
create type new_blob as (
    blob_id uuid,
    length bigint,
    data smallint,
    parity smallint,
    unit_bytes integer,
    placement bytea,
    sha256 bytea,
    -- The slots whose shards have ids that are not derived from blob_id.
    strays bytea,
    needs_repair boolean,
    -- The earliest and the latest time in the ids of the shards.
    oldest timestamptz,
    newest timestamptz
);

-- What a client writes: an object, a part, the target of a copy, or an upload.
create type put as (
    bucket_id uuid,
    key text,
    commit_id uuid,
    -- The time in commit_id.
    created timestamptz,
    author text,
    -- Only of an upload: the user that creates it.
    initiated_by uuid,
    conditions preconditions,
    -- Null if the put brings no bytes.
    blob new_blob,
    size bigint,
    etag text,
    checksums text,
    attributes jsonb,
    tags jsonb,
    -- Rare columns of object_version by name, such as the retention, and what check_replica needs to know.
    extras jsonb
);

create type put_result as (outcome text, version_id uuid, modified timestamptz, versioned boolean);

create type copy_source as (
    bucket_id uuid,
    -- The name of a snapshot, or a time. Null: the present.
    at text,
    key text,
    version_id uuid,
    conditions preconditions,
    -- Whether the copy has those of the source instead of those of the put.
    keeps_attributes boolean,
    keeps_tags boolean
);

create type deletion as (
    bucket_id uuid,
    key text,
    -- The version to delete for good, if the client names one.
    version_id uuid,
    bypass_governance boolean,
    if_match text,
    if_unmodified_since timestamptz,
    if_size bigint,
    -- The id of the delete marker, if one is added.
    marker_id uuid,
    -- Of the replica of a delete marker: the time of the original, and whether it returns if it was deleted for good.
    original_modified timestamptz,
    restores boolean,
    author text
);

------------------------------------------------------------------------------------------------------------------------
-- Usage. R__accounting.sql has the rules.
------------------------------------------------------------------------------------------------------------------------

-- Changes of usage. Every commit appends a row, and fold_usage adds them up in bucket_usage, so that commits do not
-- compete for the row of their bucket.
create table usage_delta (
    bucket_id uuid not null,
    objects bigint not null,
    versions bigint not null,
    bytes bigint not null,
    pending_bytes bigint not null,
    history_bytes bigint not null default 0,
    snapshot_bytes bigint not null default 0,
    -- The time of the change, so that cut_bucket can be later even if the clock was set back.
    changed timestamptz,
    -- The number of objects that a client has deleted or overwritten.
    removed integer not null default 0,
    -- Those of them that were current and old (is_old). All removals by changes count here too.
    removed_old integer not null default 0,
    metadata_bytes bigint not null default 0,
    history_metadata_bytes bigint not null default 0,
    author text collate "C",
    -- The time of the first edit that the row counts, while `changed` is that of the last. Null if it counts none.
    first_changed timestamptz,
    written integer not null default 0,
    deleted integer not null default 0
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);

create table bucket_usage (
    bucket_id uuid primary key,
    objects bigint not null,
    versions bigint not null,
    bytes bigint not null,
    pending_bytes bigint not null,
    history_bytes bigint not null default 0,
    snapshot_bytes bigint not null default 0,
    changed timestamptz,
    metadata_bytes bigint not null default 0,
    history_metadata_bytes bigint not null default 0
);

-- The objects that clients have deleted or overwritten, per minute.
create table removal_count (
    bucket_id uuid not null,
    minute timestamptz not null,
    first_change timestamptz not null,
    objects bigint not null,
    -- The sum of usage_delta.removed_old.
    old_objects bigint not null default 0,
    -- The lost objects whose history was deleted early (count_evicted_losses).
    evicted_objects bigint not null default 0,
    primary key (bucket_id, minute)
);
create index removal_count_by_age on removal_count (minute);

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

------------------------------------------------------------------------------------------------------------------------
-- The history, snapshots and branches. docs/adr/0030-history-of-buckets.md explains how they work together.
------------------------------------------------------------------------------------------------------------------------

-- Rows that have left object_version. Each was a part of its bucket in [since, until), and still refers to its blobs.
-- New columns of object_version appear in `version` by themselves, provided that they have no default.
create table object_history (
    bucket_id uuid not null,
    since timestamptz not null,
    until timestamptz not null,
    -- The time of a snapshot, a branch or a change that needs the row, also after its retention.
    held_at timestamptz not null default '-infinity',
    key text collate "C" not null,
    version object_version not null
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05);
create index object_history_by_key on object_history (bucket_id, key, until, since);
create index object_history_by_age on object_history (bucket_id, held_at, until);

-- object_history.held_at is set when a row enters the history. If a time in the past is held later, the background
-- searches the history of the bucket for its rows. This is the last row that it has seen.
create table hold_search (
    bucket_id uuid primary key,
    key text collate "C" not null default '',
    until timestamptz not null default '-infinity'
);

-- Readings of the clock, which reveal that it was wrong. R__clock.sql explains how.
create table clock_reading (at timestamptz primary key);

-- A state of a bucket is a list of layers, each the rows of one bucket at one time. The first layer that has a row for
-- a key decides, also if that row is a delete marker. `modified` is set for staged rows and replaces theirs.
create type layer as (bucket_id uuid, at timestamptz, versioned boolean, modified timestamptz);

create table snapshot (
    bucket_id uuid not null,
    name text collate "C" not null,
    at timestamptz not null,
    locked_until timestamptz,
    expires timestamptz,
    -- The position of the last event before the snapshot; null if the feed was off.
    feed_position bigint,
    primary key (bucket_id, name)
);
create index snapshot_by_expiry on snapshot (expires) where expires is not null;
create index snapshot_by_time on snapshot (bucket_id, at);

create table snapshot_schedule (
    bucket_id uuid not null,
    every interval not null,
    keep interval not null,
    locked boolean not null,
    due timestamptz not null default now(),
    primary key (bucket_id, every)
);
create index snapshot_schedule_due on snapshot_schedule (due);

-- The Java record ChangeRequest. bucket_at, source_at and undo_until are points in time, as resolve_time takes them.
create type change_request as (
    kind text,
    bucket_id uuid,
    -- Only of a dry run: the state of the bucket that is compared.
    bucket_at text,
    source_id uuid,
    -- The state that the keys get. Of an undeletion: the time after which they were deleted.
    source_at text,
    prefix text,
    single_key boolean,
    overwrite boolean,
    restrictions text[],
    author text,
    -- Only of an undo, as in bucket_change.
    undo_by text,
    undo_until text
);

-- Restores, undeletions, undos and merges. The new state of each key is staged as a row of object_version whose
-- bucket_id is the id of the change. Kinds and states are named as in the message BucketChange.
create table bucket_change (
    change_id uuid primary key default gen_random_uuid(),
    bucket_id uuid not null,
    kind text not null check (kind in ('RESTORE', 'UNDELETE', 'MERGE', 'EXTRACT', 'UNDO')),
    state text not null check (state in ('PREPARING', 'APPLYING', 'DONE', 'CONFLICT', 'CANCELLED')),
    prefix text not null,
    -- The keys that are still to be compared. from_key is null when there are none.
    from_key text collate "C",
    below_key text collate "C" not null,
    -- The time of the state of the bucket that is compared.
    cut timestamptz not null,
    -- The state that the keys get. Of an undeletion: the time after which they were deleted.
    source_id uuid not null,
    source_at timestamptz not null,
    overwrite boolean not null,
    retention_mode smallint,
    retain_until timestamptz,
    published timestamptz,
    -- The end of the pause in which clients have the bucket for themselves.
    paused_until timestamptz,
    added bigint not null default 0,
    replaced bigint not null default 0,
    deleted bigint not null default 0,
    -- The replaced and deleted objects of a restore, an undo or a merge that count towards a mass deletion.
    removed bigint not null default 0,
    bytes bigint not null default 0,
    conflicts text[] not null default '{}',
    -- The usage of the bucket that the quotas allow; null if there is no limit.
    most_bytes bigint,
    most_objects bigint,
    -- What the staged rows add to the usage.
    more_bytes bigint not null default 0,
    more_objects bigint not null default 0,
    -- The message for the client if the change would exceed a quota. It then ends like one with conflicts.
    refusal text,
    -- Named as in the message ChangeOptions.
    restrictions text[] not null default '{}',
    -- The RefusalReason that belongs to `refusal`, if that is set.
    refusal_reason text not null default 'QUOTA_EXCEEDED',
    -- Of the staged rows.
    metadata_bytes bigint not null default 0,
    -- `state` is what clients see, and `phase` is what the next step does.
    phase text not null default 'STAGING',
    author text,
    -- An undo takes back the edits in (source_at, undo_until] whose authors match undo_by, or all if that is null.
    undo_by text,
    undo_until timestamptz,
    -- The conflicts of an undo, which do not stop it: their number and their first keys.
    skipped bigint not null default 0,
    skipped_keys text[] not null default '{}',
    -- The branches for which an undo has decided which merge is in effect.
    rewound_branches uuid[] not null default '{}',
    constraint bucket_change_phase_check check (case phase
        when 'STAGING' then state = 'PREPARING' and conflicts = '{}' and refusal is null and from_key is not null
        when 'PUBLISHING' then state = 'PREPARING' and conflicts = '{}' and refusal is null and from_key is null
        when 'DISCARDING' then state = 'PREPARING' and (conflicts <> '{}' or refusal is not null)
        when 'APPLYING' then state = 'APPLYING'
        when 'ENDED' then state in ('DONE', 'CONFLICT', 'CANCELLED')
        else false end)
);
create index bucket_change_of_bucket on bucket_change (bucket_id, cut);
create index bucket_change_running on bucket_change (source_id) where state in ('PREPARING', 'APPLYING');

-- Keys that clients may have changed while a change was prepared. A key can occur several times.
create table written_key (
    change_id uuid not null,
    key text collate "C" not null
);
create index written_key_of_change on written_key (change_id);

-- Deleted branches and staging buckets, and changes with conflicts. Their rows are deleted in the background.
create table discarded_bucket (bucket_id uuid primary key);

------------------------------------------------------------------------------------------------------------------------
-- Change feeds and notifications. docs/adr/0053-the-change-feed.md explains how they work.
------------------------------------------------------------------------------------------------------------------------

-- Type and cause are named as in FeedEvent. The current version is what a listing shows for the key after the event.
create type object_event as (
    type text,
    cause text,
    key text collate "C",
    version_id uuid,
    size bigint,
    etag text,
    current_version_id uuid,
    current_size bigint,
    current_etag text,
    occurred timestamptz,
    author text
);

-- Writers add their events here. The ids increase in the order of the writes of a key, but not in that of all commits.
create table pending_event (
    bucket_id uuid not null,
    event_id bigint generated always as identity,
    event object_event not null,
    primary key (bucket_id, event_id)
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000, vacuum_truncate = false);

-- Committed events move here. The positions of a bucket have no gaps, and become visible in their order.
create table feed_event (
    bucket_id uuid not null,
    position bigint not null,
    numbered timestamptz not null,
    event object_event not null,
    primary key (bucket_id, position)
) with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.05);
-- For purges. An erased event has no size, and the hash keeps the entries of long keys small.
create index feed_event_by_key on feed_event (hashtextextended((event).key, uuid_hash(bucket_id)))
where (event).size is not null;

-- A feed that is on, or has been. It has the events after the position `tail`, up to `head`.
create table feed (
    bucket_id uuid primary key,
    tail bigint not null default 0,
    head bigint not null default 0,
    tail_numbered timestamptz not null default clock_timestamp(),
    -- No event after this time is missing.
    complete_since timestamptz not null default clock_timestamp(),
    -- Up to an hour old. Null if the feed has had no reader since it was switched on.
    last_read timestamptz,
    check (tail <= head)
) with (fillfactor = 50);

-- How far a target has received the change feed of a bucket. R__events.sql derives the rows from bucket.notifications.
create table subscription (
    bucket_id uuid not null,
    -- The name of its setting, such as kafka/orders.
    target text collate "C" not null,
    -- The last event that was accepted, refused, or matched by no rule.
    position bigint not null,
    -- Added to positions, which begin at 1 again if a bucket is deleted and created.
    sequencer_base bigint not null default extract(epoch from now()) * 1000000,
    -- The end of the lease, or the time of the next attempt.
    due timestamptz not null default now(),
    lease uuid,
    -- The failed attempts to send the next event, and the reason of the last one.
    failures integer not null default 0,
    problem text not null default '',
    -- The events that left the feed before they were sent.
    expired bigint not null default 0,
    primary key (bucket_id, target)
) with (fillfactor = 50);

-- The events that a target has refused, for as long as the feed has them.
create table refused_event (
    bucket_id uuid not null,
    target text collate "C" not null,
    position bigint not null,
    reason text not null,
    resend boolean not null default false,
    primary key (bucket_id, target, position)
);
create index refused_event_resend on refused_event (bucket_id, target, position) where resend;

------------------------------------------------------------------------------------------------------------------------
-- Replication
------------------------------------------------------------------------------------------------------------------------

-- Buckets whose versions are copied to another store. The global database holds the address of the store. A bucket can
-- have several replications, each with its own queue.
create table replicated_bucket (
    bucket_id uuid not null,
    -- Versions up to this time are added to unreplicated_version page by page, later ones by their commits.
    started timestamptz not null,
    -- The last version that was added page by page. Null: all of them were.
    scanned_key text collate "C",
    scanned_ordinal bigint not null default 0,
    -- Set while the other store cannot be used.
    retry_at timestamptz,
    failures integer not null default 0,
    last_error text,
    -- Whether versions that were deleted for good in the other store are sent there again, at the request of an
    -- operator.
    restores boolean not null default false,
    replication_id bigint not null,
    -- Both are copies from the global database.
    endpoint text not null default '',
    filters jsonb not null default '[{"prefix": "", "deleteMarkers": true}]',
    primary key (bucket_id, replication_id)
);

-- The versions that are still to be copied. Only the first one of each key is available, so that the copies are created
-- in the order of the originals; the others are due at 'infinity'.
create table unreplicated_version (
    bucket_id uuid not null,
    key text collate "C" not null,
    position bigint generated always as identity,
    version_id uuid not null,
    -- It existed before the replication began, or its tags or object lock have changed.
    existing boolean not null,
    added timestamptz not null default now(),
    -- The end of the lease, or the time of the next attempt.
    due timestamptz not null,
    attempts integer not null default 0,
    last_error text,
    -- Set after several failed attempts. Later versions of the key do not wait for this one.
    failing boolean not null default false,
    -- Only the tags or the object lock have changed. A store that no longer has the version does not need it.
    settings_only boolean not null default false,
    restores boolean not null default false,
    replication_id bigint not null,
    primary key (bucket_id, replication_id, key, position)
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_analyze_scale_factor = 0.05);
create index unreplicated_version_due on unreplicated_version (bucket_id, replication_id, due) where due < 'infinity';
create index unreplicated_version_failed on unreplicated_version (bucket_id, replication_id)
    where last_error is not null;
create index unreplicated_version_by_age on unreplicated_version (bucket_id, replication_id, added);

-- Versions that clients deleted for good in buckets that send or receive replicas. Replicas of them are refused.
create table deleted_version (
    bucket_id uuid not null,
    version_id uuid not null,
    -- Of null versions, which all have the same id. Empty: the id is unique.
    key text collate "C" not null,
    modified timestamptz not null,
    deleted timestamptz not null default now(),
    primary key (bucket_id, version_id, key)
);
create index deleted_version_by_age on deleted_version (deleted);

------------------------------------------------------------------------------------------------------------------------
-- The census, the audit and the rebalancing of blobs. See docs/adr/0037-the-census-of-blobs.md.
------------------------------------------------------------------------------------------------------------------------

create table census (
    only_row boolean primary key default true check (only_row),
    -- The drives that a worker has reported as lost, and that have not returned.
    lost_drives uuid[] not null default '{}',
    -- Since when blobs have needed repairs without interruption, and the highest number of them in that time.
    repair_started timestamptz,
    most_repairs bigint not null default 0,
    -- A new round makes the audit of all ranges due. Its number only grows, so no clock decides what is verified.
    audit_round bigint not null default 0
);
insert into census default values;

-- The states of the drives with which ranges were counted, as messages CensusDrives of census.proto.
create table census_topology (
    topology uuid primary key,
    drives bytea not null,
    created timestamptz not null default now()
);

-- The last count of the blobs with after_id < blob_id <= last_id. Together, the ranges cover all ids.
create table census_range (
    after_id uuid primary key,
    last_id uuid not null,
    -- Every blob of the range is either in the count or in changed_blob. Otherwise new blobs may arrive unnoticed.
    settled boolean not null default false,
    -- The rows of blob in any state. Null if their number is unknown.
    row_count integer,
    topology uuid,
    counted timestamptz not null default 'epoch',
    -- The histogram. BlobTally packs the tolerance and the condition of a group into its key.
    group_keys integer[] not null default '{}',
    group_blobs bigint[] not null default '{}',
    group_bytes bigint[] not null default '{}',
    -- The shards on each drive, and their size.
    drive_ids uuid[] not null default '{}',
    drive_shards bigint[] not null default '{}',
    drive_bytes bigint[] not null default '{}',
    degraded boolean not null default false,
    -- Drives that were not readable, although these blobs have shards on them.
    needed_drives uuid[] not null default '{}',
    repairs integer not null default 0,
    -- The places that the requested repairs take in the window (RepairWindow).
    window_places integer not null default 0,
    -- The fewest spare shards of a blob whose repair is not requested yet.
    weakest_waiting integer,
    -- When a worker began to compare the range with the drives.
    audited timestamptz not null default now(),
    -- The rounds in which the last audit of the range began, and the last one that was finished.
    taken_round bigint not null default 0,
    verified_round bigint not null default 0
);
create index census_range_in_window on census_range (window_places) where window_places > 0;
create index census_range_waiting on census_range (weakest_waiting) where weakest_waiting is not null;
insert into census_range (after_id, last_id)
values ('00000000-0000-7000-8000-000000000000', 'ffffffff-ffff-7fff-bfff-ffffffffffff');

-- Blobs that were moved, repaired, damaged or committed late since their range was counted.
create table changed_blob (
    blob_id uuid not null,
    -- The drives on which a repair has left a shard behind.
    abandoned_on uuid[]
);
create index changed_blob_by_id on changed_blob (blob_id);

-- How many shards repairs have left behind on a drive since its last sweep.
create table abandoned_shards (
    drive_id uuid primary key,
    shards bigint not null
);

-- The position of the sweep of a drive, as a message SweepProgress of scans.proto.
create table drive_sweep (
    drive_id uuid primary key,
    progress bytea not null
);

-- Summaries of the ranges that are too old to gain a shard (rule C), as messages ShardRange.
create table shard_summary (
    from_millis bigint primary key,
    until_millis bigint not null,
    computed timestamptz not null,
    expires timestamptz not null,
    summary bytea not null
);
create index shard_summary_by_age on shard_summary (computed);

-- Drives that may lack shards, and do not count until all ranges are verified in this round or a later one.
create table unverified_drive (
    -- The nil UUID stands for all drives.
    drive_id uuid primary key,
    audit_round bigint not null
);

-- The current pass of the rebalancing, or the last one if all its ranges are finished.
create table rebalancing (
    only_row boolean primary key default true check (only_row),
    paused boolean not null default false,
    pass bigint not null default 0,
    -- A hash of the drives that were available at the start of the pass.
    drives_hash bigint,
    started timestamptz
);
insert into rebalancing default values;

-- The ranges of that pass: the blobs with after_id < blob_id <= last_id. The other columns are reported by workers.
create table rebalance_range (
    number integer primary key,
    after_id uuid not null,
    last_id uuid not null,
    -- The position of the scan for drains and exposed blobs, which comes first. Null when it has ended.
    scan_after uuid,
    scan_ended timestamptz,
    -- The draining drives whose shards that scan could not move, and one of the reasons.
    delayed_drives text[] not null default '{}',
    drain_obstacle text not null default '',
    -- Whether the rebalancing has ended.
    finished boolean not null default false,
    moved_bytes bigint not null default 0,
    -- Null until a worker has examined the range.
    remaining_bytes bigint,
    bytes_per_second bigint not null default 0,
    failed_blobs bigint not null default 0,
    reported timestamptz
);

------------------------------------------------------------------------------------------------------------------------
-- Backups
------------------------------------------------------------------------------------------------------------------------

-- The backups of this catalogue whose shards are kept. A row is inserted before its backup reads the catalogue.
create table backup (
    number bigint generated always as identity primary key,
    name text not null unique,
    -- A folder, or the URL of a bucket without credentials.
    place text not null,
    started timestamptz not null default clock_timestamp(),
    -- Null until the backup is stored and checked.
    finished timestamptz,
    -- Whether the check has restored it. Without the space for that, it is only read.
    tested boolean not null default false,
    has_objects boolean not null default false,
    -- The backup refers to no blob with a higher id.
    newest_blob uuid not null default 'ffffffff-ffff-ffff-ffff-ffffffffffff',
    -- The drives that it refers to, and the number of shards that each of its blobs can lose.
    drives uuid[] not null default '{}',
    spare_shards integer not null default 0,
    -- Drives that are not in service now, and drives of which a repair has replaced shards.
    missing_drives uuid[] not null default '{}',
    repaired_drives uuid[] not null default '{}',
    -- Why shards were deleted although the backup refers to them.
    losses text[] not null default '{}' check (losses <@ array['PURGE', 'SPACE', 'RESTORE']),
    -- How much content of a backup was purged, at most.
    purged_blobs bigint not null default 0,
    purged_bytes bigint not null default 0
);

-- The last attempt to create a backup, and the schedule.
create table backup_status (
    only_row boolean primary key default true check (only_row),
    -- Null if no instance has a schedule.
    every interval,
    -- When the schedule began, and its first backup was due. A restart does not change this.
    scheduled timestamptz,
    -- Both are null if the last attempt has succeeded.
    failed timestamptz,
    failure text,
    -- When the schedule last created a backup early, because none was complete.
    retaken timestamptz
);
insert into backup_status default values;

-- Content that was given up for new writes, and whose space the drives will have reported as free at `due`.
create table eviction (
    id bigint generated always as identity primary key,
    bytes bigint not null,
    due timestamptz not null
);

-- Dead blobs that have no reclaim task yet, because a backup refers to them.
create table kept_blob (
    blob_id uuid primary key,
    -- The id under which the backups know the shards. It differs for shards that were moved.
    known_as uuid not null,
    -- The newest of these backups.
    backup bigint not null,
    -- Identifies the bucket and the key of the last version with this content, for a purge.
    object_hash uuid,
    -- Of a single shard that was moved: the drive that it has left.
    drive_id uuid
);
create index kept_blob_by_drive on kept_blob (drive_id) where drive_id is not null;
create index kept_blob_by_backup on kept_blob (backup);
create index kept_blob_by_object on kept_blob (object_hash) where object_hash is not null;

------------------------------------------------------------------------------------------------------------------------
-- What gateways report and share
------------------------------------------------------------------------------------------------------------------------

-- What each gateway served in the last hour, in samples of ten seconds. The sample is the message TrafficSample. The
-- table is not logged, because the samples are not worth a write to the log; they are lost when PostgreSQL crashes.
create unlogged table gateway_traffic (
    started timestamptz not null,
    gateway_id uuid not null,
    sample bytea not null,
    primary key (started, gateway_id)
);

-- Requests that gateways have reported, for the console. Each tenant keeps a fixed number of each kind
-- (RecentRequestRows).
create unlogged table recent_request (
    -- The nil UUID if the tenant is unknown.
    tenant_id uuid not null,
    kind smallint not null,
    ended timestamptz not null,
    request_id text collate "C" not null,
    user_name text collate "C" not null,
    bucket text collate "C" not null,
    status integer not null,
    request bytea not null
);
create index recent_request_of_tenant on recent_request (tenant_id, kind, ended);
create index recent_request_ended on recent_request (ended);
create index recent_request_id on recent_request (request_id);

-- The gateway that sends alerts to a receiver, and what the receiver was told.
create table alert_lease (
    receiver text primary key,
    gateway_id uuid not null,
    renewed timestamptz not null,
    document text not null
);

-- The findings that only one gateway knows, such as the expiry of its certificate.
create table shared_findings (
    gateway_id uuid primary key,
    renewed timestamptz not null,
    document text not null
);
