-- In a row with the shards that a drain or rebalancing has replaced: the blob to which they belonged. They are not kept
-- for longer than that blob.
alter table blob add column retired_from uuid;
create index blob_retired on blob (retired_from) where retired_from is not null;
