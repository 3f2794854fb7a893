-- Requests that gateways have reported, for the console. Each tenant keeps a fixed number of each kind (RecentRequestRows).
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
