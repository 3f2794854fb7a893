package dev.anvil.storage.rpc;

import dev.anvil.storage.engine.ShardUnitData;

/** A unit to be sent, in a buffer that returns to its pool when it is sent. */
record OutgoingShardUnit(ShardUnitData unit, ReadBufferPool.PooledBuffer pooledBuffer) {}
