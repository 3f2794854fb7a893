-- The entries that wait for an earlier one of their key, oldest first.
create index unreplicated_version_waiting on unreplicated_version (bucket_id, position) where due = 'infinity';
