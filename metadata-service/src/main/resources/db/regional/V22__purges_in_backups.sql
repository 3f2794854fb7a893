-- How much content of a backup was purged, at most. Null if that has not been counted from the beginning.
alter table backup add column purged_blobs bigint default 0, add column purged_bytes bigint default 0;
update backup set purged_blobs = null, purged_bytes = null where 'PURGE' = any (losses);
