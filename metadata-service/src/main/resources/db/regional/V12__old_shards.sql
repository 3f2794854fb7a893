-- Until when shards that were replaced by a drain or by rebalancing stay on their drives, rounded up to ten minutes.
alter table rebalancing add column old_shards_kept_until timestamptz;
