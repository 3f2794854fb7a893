-- Settings of all gateways, such as webhooks. The fields are one JSON object, which is encrypted because some are secrets.
create table setting (
    name text collate "C" primary key,
    fields bytea not null,
    secret_key_id text not null
);
