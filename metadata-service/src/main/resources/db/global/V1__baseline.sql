-- What all regions share: tenants, identities, buckets, and the queue of background tasks. Names compare byte by byte
-- everywhere (collate "C"): the order of a listing must not depend on the server's locale.
--
-- Edit this file in place until a release contains it. From then on, every change needs a file with the next number
-- (docs/adr/0021-tables-versioned-functions-repeatable.md).

------------------------------------------------------------------------------------------------------------------------
-- Regions and tenants
------------------------------------------------------------------------------------------------------------------------

create table region (
    name text collate "C" primary key,
    endpoint text not null,
    created timestamptz not null
);

create table tenant (
    tenant_id uuid primary key,
    name text collate "C" not null unique,
    display_name text not null,
    email text not null,
    canonical_id text not null unique check (canonical_id ~ '^[0-9a-f]{64}$'),
    -- The id in ARNs, or empty.
    account_id text collate "C" not null unique check (account_id ~ '^([0-9]{12})?$'),
    -- The alias of the account. Null: none.
    alias text collate "C" unique,
    created timestamptz not null,
    -- Null: no limit.
    quota_bytes bigint check (quota_bytes >= 0),
    quota_objects bigint check (quota_objects >= 0),
    -- The longest retention of the history, and the longest lock. Null: no limit.
    max_history_seconds bigint check (max_history_seconds >= 0),
    max_lock_seconds bigint check (max_lock_seconds >= 0)
);

------------------------------------------------------------------------------------------------------------------------
-- Identities, access keys and policies
------------------------------------------------------------------------------------------------------------------------

-- The identities of IAM: users, groups and roles. Names ignore case.
create table identity (
    identity_id uuid primary key,
    tenant_id uuid not null references tenant on delete cascade,
    kind text not null check (kind in ('USER', 'GROUP', 'ROLE')),
    -- The id in policies and responses, such as "AIDA" and 17 characters; of a root user the id of its account.
    unique_id text collate "C" not null unique,
    name text collate "C" not null,
    path text collate "C" not null,
    created timestamptz not null,
    -- The ARN of the permissions boundary. Null: none.
    boundary text collate "C",
    -- Users only.
    root boolean,
    admin_role text check (admin_role in ('NONE', 'READ_ONLY_VIEWER', 'SUPER_ADMIN')),
    -- The time at which all access keys of the user expire. Null: never.
    expires timestamptz,
    -- Roles only.
    description text,
    trust_policy text,
    max_session_seconds integer,
    check ((kind = 'USER') = (root is not null and admin_role is not null)),
    check ((kind = 'ROLE') = (trust_policy is not null and max_session_seconds is not null))
);
create unique index identity_name on identity (tenant_id, kind, upper(name));
create unique index identity_root on identity (tenant_id) where root;
create index identity_boundary on identity (boundary) where boundary is not null;

create table identity_tag (
    identity_id uuid not null references identity on delete cascade,
    key text collate "C" not null,
    value text not null,
    primary key (identity_id, key)
);

create table access_key (
    access_key_id text collate "C" primary key,
    user_id uuid not null references identity on delete cascade,
    -- AES-GCM, with the key that secret_key_id names.
    secret bytea not null,
    secret_key_id text not null,
    enabled boolean not null,
    created timestamptz not null,
    -- The last hour in which a gateway looked up the key. Null: never.
    last_used timestamptz,
    -- Must allow an action as well, as for the service accounts of MinIO. Null: the key has all permissions of its
    -- user.
    policy text,
    -- The time at which the key expires. Null: never, or when its user expires.
    valid_until timestamptz,
    label text,
    description text,
    -- The key was disabled together with its user, and is enabled again with it.
    disabled_with_user boolean not null default false
);
create index access_key_user on access_key (user_id);

-- Former secrets of access keys. Each is accepted until it retires, so that a secret can be changed without an
-- interruption.
create table retiring_secret (
    access_key_id text collate "C" not null references access_key on delete cascade,
    secret_number bigint generated always as identity,
    secret bytea not null,
    secret_key_id text not null,
    retires timestamptz not null,
    primary key (access_key_id, secret_number)
);

create table group_member (
    group_id uuid not null references identity on delete cascade,
    user_id uuid not null references identity on delete cascade,
    primary key (group_id, user_id)
);
create index group_member_user on group_member (user_id);

create table inline_policy (
    identity_id uuid not null references identity on delete cascade,
    name text collate "C" not null,
    document text not null,
    -- Policies in the short form, such as object:read|photos/*, are stored as inline policies. These columns contain
    -- the input, by which the policy is listed and revoked. They are null for other policies, and after a document was
    -- replaced.
    short_action text collate "C",
    short_resource text collate "C",
    primary key (identity_id, name)
);

create table managed_policy (
    arn text collate "C" primary key,
    tenant_id uuid not null references tenant on delete cascade,
    unique_id text collate "C" not null unique,
    name text collate "C" not null,
    path text collate "C" not null,
    description text not null,
    created timestamptz not null,
    updated timestamptz not null,
    default_version integer not null,
    -- Numbers of deleted versions are not used again.
    last_version integer not null
);
create unique index managed_policy_name on managed_policy (tenant_id, upper(name));

create table policy_tag (
    arn text collate "C" not null references managed_policy on delete cascade,
    key text collate "C" not null,
    value text not null,
    primary key (arn, key)
);

create table policy_version (
    arn text collate "C" not null references managed_policy on delete cascade,
    version integer not null,
    document text not null,
    created timestamptz not null,
    primary key (arn, version)
);

-- The default versions, which are the ones that apply.
create view current_policy as
    select arn, document from managed_policy join policy_version using (arn) where version = default_version;

-- The ARN of a policy in managed_policy, or of a predefined one, which is not stored.
create table attached_policy (
    identity_id uuid not null references identity on delete cascade,
    arn text collate "C" not null,
    primary key (identity_id, arn)
);
create index attached_policy_arn on attached_policy (arn);

-- OpenID Connect providers.
create table identity_provider (
    arn text collate "C" primary key,
    tenant_id uuid not null references tenant on delete cascade,
    url text not null,
    client_ids text[] not null,
    thumbprints text[] not null,
    created timestamptz not null
);
create index identity_provider_tenant on identity_provider (tenant_id, arn);

create table provider_tag (
    arn text collate "C" not null references identity_provider on delete cascade,
    key text collate "C" not null,
    value text not null,
    primary key (arn, key)
);

-- Instance profiles of IAM. They give no permissions, but tools create one with each role. Names ignore case.
create table instance_profile (
    unique_id text collate "C" primary key,
    tenant_id uuid not null references tenant on delete cascade,
    name text collate "C" not null,
    path text collate "C" not null,
    created timestamptz not null,
    -- Null: no role.
    role_id uuid references identity on delete set null
);
create unique index instance_profile_name on instance_profile (tenant_id, upper(name));
create index instance_profile_role on instance_profile (role_id) where role_id is not null;

create table instance_profile_tag (
    unique_id text collate "C" not null references instance_profile on delete cascade,
    key text collate "C" not null,
    value text not null,
    primary key (unique_id, key)
);

------------------------------------------------------------------------------------------------------------------------
-- Buckets
------------------------------------------------------------------------------------------------------------------------

create table bucket (
    bucket_id uuid primary key,
    name text collate "C" not null unique,
    tenant_id uuid not null references tenant,
    region text collate "C" not null references region,
    settings jsonb not null default '{}',
    created timestamptz not null,
    -- Null: no limit.
    quota_bytes bigint check (quota_bytes >= 0),
    quota_objects bigint check (quota_objects >= 0)
);
create index bucket_by_tenant on bucket (tenant_id, name);

-- Buckets that were deleted and can be brought back for as long as their region keeps their history.
create table deleted_bucket (
    bucket_id uuid primary key,
    name text collate "C" not null,
    tenant_id uuid not null references tenant on delete cascade,
    region text collate "C" not null references region on delete cascade,
    settings jsonb not null,
    created timestamptz not null,
    quota_bytes bigint,
    quota_objects bigint,
    deleted timestamptz not null default now(),
    expires timestamptz not null
);
create index deleted_bucket_of_tenant on deleted_bucket (tenant_id, deleted);
create index deleted_bucket_by_expiry on deleted_bucket (expires);

-- The buckets that count for a tenant: those that exist, and those that can be brought back.
create view owned_bucket as
    select bucket_id, tenant_id, region, quota_bytes from bucket
    union all
    select bucket_id, tenant_id, region, quota_bytes from deleted_bucket where expires > now();

-- The usage that each region reports of its buckets, for questions from other regions. Deleted buckets count too, so
-- there is no foreign key.
create table reported_usage (
    bucket_id uuid primary key,
    objects bigint not null,
    versions bigint not null,
    bytes bigint not null,
    pending_bytes bigint not null,
    at timestamptz not null,
    history_bytes bigint not null default 0,
    snapshot_bytes bigint not null default 0,
    metadata_bytes bigint not null default 0,
    history_metadata_bytes bigint not null default 0
);

------------------------------------------------------------------------------------------------------------------------
-- Replication
------------------------------------------------------------------------------------------------------------------------

-- Buckets of other stores that an operator offers to a tenant, for PutBucketReplication.
create table replication_target (
    target_id bigint generated always as identity primary key,
    tenant_id uuid not null references tenant on delete cascade,
    name text collate "C" not null,
    endpoint text not null,
    target_bucket text not null,
    region text not null,
    access_key_id text collate "C" not null,
    secret bytea not null,
    secret_key_id text not null,
    same_version_ids boolean not null,
    unique (tenant_id, name)
);

-- Where the versions of a bucket are copied to, and the access key for it. A bucket can have several replications.
create table replication (
    bucket_id uuid not null references bucket on delete cascade,
    endpoint text not null,
    target_bucket text not null,
    region text not null,
    access_key_id text collate "C" not null,
    secret bytea not null,
    secret_key_id text not null,
    -- The other store is Anvil as well, so copies keep the ids and times of their originals.
    same_version_ids boolean not null,
    created timestamptz not null default now(),
    -- Random, so that no id is used again after a restore.
    replication_id bigint not null,
    -- Identifies the row while its secret is encrypted again.
    secret_number bigint generated always as identity unique,
    -- The target that the tenant has chosen, whose address and key this row repeats. Null: created by an operator.
    target_id bigint references replication_target,
    -- The first filter whose prefix matches a key decides about its versions.
    filters jsonb not null default '[{"prefix": "", "deleteMarkers": true}]',
    primary key (bucket_id, replication_id),
    unique (target_id, bucket_id)
);
create unique index replication_of_operator on replication (bucket_id, endpoint, target_bucket) where target_id is null;

-- The rules of PutBucketReplication. The enabled ones of each target are the filters of a replication.
create table replication_rule (
    bucket_id uuid not null references bucket on delete cascade,
    position integer not null,
    target_id bigint not null references replication_target on delete cascade,
    enabled boolean not null,
    priority integer not null,
    prefix text not null,
    delete_markers boolean not null,
    -- What GetBucketReplication returns: the role of the configuration, and the element of this rule.
    role text not null,
    xml text not null,
    primary key (bucket_id, position)
);
create index replication_rule_by_target on replication_rule (target_id);

------------------------------------------------------------------------------------------------------------------------
-- Administration and background tasks
------------------------------------------------------------------------------------------------------------------------

-- One row: a known text, encrypted. A service that starts with another key cannot decrypt it and refuses to run.
create table key_check (
    only_row boolean primary key default true check (only_row),
    key_id text not null,
    ciphertext bytea not null
);

-- Settings of all gateways, such as webhooks. The fields are one JSON object, which is encrypted because some are
-- secrets.
create table setting (
    name text collate "C" primary key,
    fields bytea not null,
    secret_key_id text not null
);

-- Changes that operators made, written in the transaction of the change. Names instead of ids, since the subject may be
-- deleted later.
create table audit (
    audit_id bigint generated always as identity primary key,
    at timestamptz not null default now(),
    actor text not null,
    action text not null,
    subject text not null,
    detail text not null
);

-- The queue of background tasks. type is a TaskType of the contract (tasks.proto).
create table task (
    task_id bigint generated always as identity primary key,
    type smallint not null,
    -- 0 urgent, 1 ordinary, 2 background
    priority smallint not null default 1,
    region text collate "C" not null,
    subject text not null,
    -- The row of the region's outbox that the task came from. A region that was restored from a backup may use some of
    -- these ids again, so type and subject are part of the key.
    outbox_id bigint,
    state text not null default 'PENDING' check (state in ('PENDING', 'RUNNING', 'DEAD_LETTER')),
    attempts integer not null default 0,
    due timestamptz not null,
    lease_until timestamptz,
    fence bigint not null default 0,
    worker text,
    last_error text,
    created timestamptz not null,
    unique (region, outbox_id, type, subject),
    check ((state = 'RUNNING') = (lease_until is not null))
-- Each task is inserted, leased and deleted. Dead entries at the head of the index slow every lease down, so vacuum
-- starts long before its default of a fifth of the table.
) with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_analyze_scale_factor = 0.05);
-- Tasks that can be leased, the oldest first: those that are due, and those whose lease has run out.
create index task_leasable on task (region, priority, coalesce(lease_until, due), task_id) where state <> 'DEAD_LETTER';
create index task_dead on task (task_id) where state = 'DEAD_LETTER';
-- Finds the task of a bucket's lifecycle: type EXPIRE.
create index task_expiry on task (region, subject) where type = 4;
-- Finds the repair tasks of a blob: type REPAIR_BLOB.
create index task_repair on task (region, subject) where type = 2;
-- SWEEP_DRIVE and REBALANCE are requested, not caused by a change in a catalogue. A repeated request finds the
-- task that exists.
create unique index task_requested on task (region, type, subject) where type in (7, 8) and outbox_id is null;
