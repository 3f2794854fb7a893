-- Every change of an object is one function call: one round trip, one transaction. Locks are taken in the order bucket,
-- upload, key, blobs by id. Each statement of a function sees what was committed before the lock was granted.
--
-- Plans are fixed: PostgreSQL must not keep scanning a table because it was empty when the connection first planned the
-- statement. Every function that services call therefore asks for generic plans over indexes, and the functions that it
-- calls are planned under the same settings.
--
-- A function that refuses a request returns the reason in `outcome`, a name of RefusalReason, and has changed nothing.
-- Those that are called rarely use `refuse` instead.

-- Ends the transaction with a reason, which is a name of RefusalReason, and a message for the client.
create or replace function refuse(p_reason text, p_message text default '') returns void language plpgsql stable as $$
begin
    raise exception using errcode = 'AN002', message = p_message, hint = p_reason;
end $$;

-- Makes the transaction wait for the synchronous standbys, although it changes nothing. A repeated change needs this:
-- its first attempt is visible without their confirmation if its wait was interrupted, and StandbyBarrier knows of
-- that only in the process that made the attempt.
create or replace function wait_for_standbys() returns void language plpgsql as $$
begin
    if current_setting('synchronous_standby_names') <> '' then
        perform pg_logical_emit_message(true, 'anvil', ''::text);
    end if;
end $$;

create or replace function null_version() returns uuid language sql immutable parallel safe
as $$ select '00000000-0000-0000-0000-000000000000'::uuid $$;

-- PostgreSQL keeps advisory locks on two integers apart from those on one bigint. Locks on buckets use the first kind,
-- locks on keys and uploads the second, so they never collide.
create or replace function high_half(p_bucket uuid) returns integer language sql immutable parallel safe
as $$ select (uuid_hash_extended(p_bucket, 0) >> 32)::integer $$;

create or replace function low_half(p_bucket uuid) returns integer language sql immutable parallel safe
as $$ select ((uuid_hash_extended(p_bucket, 0) << 32) >> 32)::integer $$;

-- Changes of objects hold the lock of their bucket shared; a change of the bucket itself holds it alone.
create or replace function lock_bucket(p_bucket uuid) returns void language sql volatile
as $$ select pg_advisory_xact_lock_shared(high_half(p_bucket), low_half(p_bucket)) $$;

create or replace function lock_bucket_exclusively(p_bucket uuid) returns void language sql volatile
as $$ select pg_advisory_xact_lock(high_half(p_bucket), low_half(p_bucket)) $$;

create or replace function lock_upload(p_bucket uuid, p_upload text, p_alone boolean) returns void
language plpgsql as $$
declare
    name bigint := hashtextextended(p_upload collate "C", uuid_hash_extended(p_bucket, 2));
begin
    if p_alone then
        perform pg_advisory_xact_lock(name);
    else
        perform pg_advisory_xact_lock_shared(name);
    end if;
end $$;

-- Held by the expiry of the bucket's history, which several processes may start at the same time.
create or replace function lock_history(p_bucket uuid) returns void language sql volatile
as $$ select pg_advisory_xact_lock(uuid_hash_extended(p_bucket, 3)) $$;

create or replace function name_hash(p_bucket uuid, p_name text) returns bigint language sql immutable parallel safe
as $$ select hashtextextended(p_name collate "C", uuid_hash_extended(p_bucket, 1)) $$;

-- The lock of a key includes the shared lock of its bucket, because restores, merges and purges change keys while they
-- hold only the lock of the bucket, alone.
create or replace function lock_key(p_bucket uuid, p_key text) returns void language plpgsql as $$
begin
    perform lock_bucket(p_bucket), pg_advisory_xact_lock(name_hash(p_bucket, p_key));
end $$;

-- Like lock_key, if the locks are free.
create or replace function try_lock_key(p_bucket uuid, p_key text) returns boolean language sql volatile
as $$
    select pg_try_advisory_xact_lock_shared(high_half(p_bucket), low_half(p_bucket))
        and pg_try_advisory_xact_lock(name_hash(p_bucket, p_key))
$$;

-- Locks the keys of a batch, and returns for each whether it is locked. Only a single write waits. So a key that is
-- locked for long delays no other key, and there are no deadlocks among keys.
create or replace function lock_keys(p_buckets uuid[], p_keys text[]) returns boolean[] language plpgsql as $$
begin
    if cardinality(p_keys) = 1 then
        perform lock_key(p_buckets[1], p_keys[1]);
        return array[true];
    end if;
    return array(select try_lock_key(id, key) from unnest(p_buckets, p_keys) as one (id, key));
end $$;

-- The catalogue's clock, in the milliseconds that clients see.
create or replace function catalogue_clock() returns timestamptz language sql volatile
as $$ select date_trunc('milliseconds', clock_timestamp()) $$;
