package dev.anvil.storage.rpc;

import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.engine.UnitData;

/** A unit to be sent, in a buffer that returns to its pool when it is sent. */
record OutgoingShardUnit(UnitData unit, DirectBufferPool.PooledBuffer pooledBuffer) {}
