-- Restores and merges keep to quotas. commit_objects has a path for single puts.

alter table bucket_change
    -- The usage of the bucket that the quotas allow; null if there is no limit.
    add column most_bytes bigint,
    add column most_objects bigint,
    -- What the staged rows add to the usage.
    add column more_bytes bigint not null default 0,
    add column more_objects bigint not null default 0,
    -- The message for the client if the change would exceed a quota. It then ends like one with conflicts.
    add column refusal text;
