-- Deleted buckets and rows of the catalogue count for their tenant, and operators can limit retention and locks.

alter table tenant
    -- Null: no limit.
    add column max_history_seconds bigint check (max_history_seconds >= 0),
    add column max_lock_seconds bigint check (max_lock_seconds >= 0);

alter table reported_usage
    drop constraint reported_usage_bucket_id_fkey,
    add column metadata_bytes bigint not null default 0,
    add column history_metadata_bytes bigint not null default 0;

-- The buckets that count for a tenant: those that exist, and those that can be brought back.
create view owned_bucket as
    select bucket_id, tenant_id, region, quota_bytes from bucket
    union all
    select bucket_id, tenant_id, region, quota_bytes from deleted_bucket where expires > now();
