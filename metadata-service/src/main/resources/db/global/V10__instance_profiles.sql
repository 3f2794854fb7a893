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
