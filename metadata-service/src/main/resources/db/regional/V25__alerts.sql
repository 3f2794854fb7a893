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
