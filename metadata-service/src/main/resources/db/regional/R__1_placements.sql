-- How blob.placement is read. ShardPlacementCodec describes its two forms; SQL writes only the full one.

create or replace function is_short(p_placement bytea) returns boolean language sql immutable parallel safe
as $$ select length(p_placement) % 2 = 1 $$;

create or replace function slot_bytes(p_placement bytea) returns integer language sql immutable parallel safe
as $$ select case when is_short(p_placement) then 18 else 32 end $$;

-- The slots from 0 on. `packed` is the full form of a slot. The ids of a missing shard are zeros.
create or replace function slots_of(p_blob uuid, p_placement bytea)
returns table (slot integer, drive_id uuid, shard_id uuid, packed bytea) language sql immutable parallel safe as $$
    select slot, encode(drive, 'hex')::uuid, encode(shard, 'hex')::uuid, drive || shard
    from (
        select slot, substr(p_placement, slot * slot_bytes(p_placement) + 1, 16) as drive,
            case when is_short(p_placement)
                then overlay(uuid_send(p_blob) placing substr(p_placement, slot * 18 + 17, 2) from 7)
                else substr(p_placement, slot * 32 + 17, 16) end as shard
        from generate_series(0, length(p_placement) / slot_bytes(p_placement) - 1) as slot) as slots
$$;

create or replace function full_placement(p_blob uuid, p_placement bytea) returns bytea
language sql immutable parallel safe
as $$ select string_agg(packed, '' order by slot) from slots_of(p_blob, p_placement) $$;

-- Whether a blob has this shard on the drive, and the id of the shard is derived from its own. Such ids differ in
-- twelve bits, so the planner, which inlines this function, finds the blob among the few of that millisecond. Callers
-- must disable hash and merge joins, because the planner expects many blobs in that range, and would read all instead.
create or replace function has_derived_shard(p_blob uuid, p_placement bytea, p_drive uuid, p_shard uuid) returns boolean
language sql immutable parallel safe as $$
    select p_blob between overlay(p_shard::text placing '7000-8000-000000000000' from 15)::uuid
            and overlay(p_shard::text placing '7fff-bfff-ffffffffffff' from 15)::uuid
        and right(p_blob::text, 17) = right(p_shard::text, 17)
        and case when is_short(p_placement)
            then position(uuid_send(p_drive) || substr(uuid_send(p_shard), 7, 2) in p_placement) % 18 = 1
            else position(uuid_send(p_drive) || uuid_send(p_shard) in p_placement) % 32 = 1 end
$$;

-- The drives of the slots that have a shard.
create or replace function drives_in(p_placement bytea) returns uuid[] language sql immutable parallel safe as $$
    select array_remove(array(select drive_id from slots_of(null, p_placement)), '00000000-0000-0000-0000-000000000000')
$$;
