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

alter table reported_usage
    add column history_bytes bigint not null default 0,
    add column snapshot_bytes bigint not null default 0;
