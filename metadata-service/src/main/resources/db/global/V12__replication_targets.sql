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

-- A bucket can have several replications.
alter table replication
    -- Random, so that no id is used again after a restore. Replications of earlier releases have the id 0.
    add column replication_id bigint not null default 0,
    -- Identifies the row while its secret is encrypted again.
    add column secret_number bigint generated always as identity unique,
    -- The target that the tenant has chosen, whose address and key this row repeats. Null: created by an operator.
    add column target_id bigint references replication_target,
    -- The first filter whose prefix matches a key decides about its versions.
    add column filters jsonb not null default '[{"prefix": "", "deleteMarkers": true}]',
    drop constraint replication_pkey,
    add primary key (bucket_id, replication_id),
    add unique (target_id, bucket_id);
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
