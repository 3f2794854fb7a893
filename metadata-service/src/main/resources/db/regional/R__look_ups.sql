-- A blob in the layout of a look-up: id, length, data, parity, unit size, length of the placement, placement.
create or replace function pack_blob(p_blob blob) returns bytea language sql immutable parallel safe
as $$
    select uuid_send(p_blob.blob_id) || int8send(p_blob.length) || int2send(p_blob.data) || int2send(p_blob.parity)
        || int4send(p_blob.unit_bytes) || int4send(length(p_blob.placement)) || p_blob.placement
$$;

-- The number of the part that contains the byte at p_at. Binary search, since the offsets of parts have no index.
create or replace function part_at(p_bucket uuid, p_commit uuid, p_at bigint) returns integer
language plpgsql stable as $$
declare
    low integer := 1;
    high integer := 10000;
    middle integer;
    part record;
begin
    while low < high loop
        middle := (low + high + 1) / 2;
        select p.part_number, p.start into part from version_part p
        where p.bucket_id = p_bucket and p.commit_id = p_commit and p.part_number >= middle
        order by p.part_number limit 1;
        if found and part.start <= p_at then
            low := part.part_number;
        else
            high := middle - 1;
        end if;
    end loop;
    return low;
end $$;

-- The blobs that hold the selected bytes of a multipart object: first the number of blobs with a layout, then for each
-- of these its part number, its offset and its layout, then for each of the others its offset and its id. One value is
-- several times cheaper to send and to read than rows. An offset below zero counts from the end, a length of zero means
-- up to the end, and a part number above zero selects that part instead.
create or replace function pack_parts(
    p_bucket uuid, p_commit uuid, p_size bigint, p_offset bigint, p_length bigint, p_part integer
) returns bytea language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
declare
    most_layouts constant integer := 64;
    from_byte bigint := case when p_offset < 0 then greatest(p_size + p_offset, 0) else p_offset end;
    to_byte bigint := case when p_length between 1 and p_size - from_byte then from_byte + p_length else p_size end;
    first_part integer := p_part;
    last_part integer := p_part;
begin
    if p_part = 0 then
        first_part := case when from_byte = 0 then 1 else part_at(p_bucket, p_commit, from_byte) end;
        last_part := case when to_byte = p_size then 10000 else part_at(p_bucket, p_commit, to_byte - 1) end;
    end if;
    return (
        with selected as (
            select p.part_number, p.start, p.blob_id, row_number() over (order by p.part_number) as part_index
            from version_part p
            where p.bucket_id = p_bucket and p.commit_id = p_commit and p.part_number between first_part and last_part
                and p.blob_id is not null)
        select int4send(least(count(*), most_layouts)::integer) || coalesce(
            string_agg(
                case when s.part_index <= most_layouts
                    then int4send(s.part_number) || int8send(s.start) || (
                        select pack_blob(b) from blob b where b.blob_id = s.blob_id)
                    else int8send(s.start) || uuid_send(s.blob_id) end,
                ''::bytea order by s.part_index),
            ''::bytea)
        from selected s);
end $$;

-- The parts of a multipart object after a number; no rows for other objects.
create or replace function describe_parts(
    p_bucket uuid, p_key text, p_version uuid, p_after integer, p_limit integer, p_at text
) returns table (part_number integer, size bigint, etag text, checksums text) language plpgsql stable
set plan_cache_mode = force_generic_plan set enable_seqscan = off set enable_bitmapscan = off as $$
#variable_conflict use_column
declare
    o object_version;
begin
    o := visible_version(p_bucket, p_at, p_key, p_version);
    return query
        select p.part_number, p.size, p.etag, p.checksums
        from version_part p
        where p.bucket_id = o.bucket_id and p.commit_id = o.commit_id and p.part_number > p_after
        order by p.part_number
        limit p_limit;
end $$;
