-- A bucket can have several replications, each with its own queue. Those of earlier releases have the id 0.
-- Commits use the tables in this order.
lock table unreplicated_version, replicated_bucket;

alter table replicated_bucket
    add column replication_id bigint not null default 0,
    -- Both are copies from the global database.
    add column endpoint text not null default '',
    add column filters jsonb not null default '[{"prefix": "", "deleteMarkers": true}]',
    drop constraint replicated_bucket_pkey,
    add primary key (bucket_id, replication_id);

alter table unreplicated_version
    add column replication_id bigint not null default 0,
    drop constraint unreplicated_version_pkey,
    add primary key (bucket_id, replication_id, key, position);

drop index unreplicated_version_due, unreplicated_version_failed, unreplicated_version_by_age, unreplicated_version_waiting;
create index unreplicated_version_due on unreplicated_version (bucket_id, replication_id, due) where due < 'infinity';
create index unreplicated_version_failed on unreplicated_version (bucket_id, replication_id) where last_error is not null;
create index unreplicated_version_by_age on unreplicated_version (bucket_id, replication_id, added);
create index unreplicated_version_waiting on unreplicated_version (bucket_id, replication_id, position)
    where due = 'infinity';
