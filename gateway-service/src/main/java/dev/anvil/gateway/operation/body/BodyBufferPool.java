package dev.anvil.gateway.operation.body;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** A pool of large buffers, because allocating and clearing them costs more than copying into them. */
public final class BodyBufferPool {
    public static final int BLOCK_BYTES = 128 * 1024;
    private final BlockingQueue<byte[]> blocks;
    private volatile long maxBlocks;

    public BodyBufferPool(long maxKeptBytes) {
        maxBlocks = maxKeptBytes / BLOCK_BYTES;
        blocks = new ArrayBlockingQueue<>(Math.clamp(maxBlocks, 1, Integer.MAX_VALUE));
    }

    byte[] acquire() {
        byte[] block = blocks.poll();
        return block == null ? new byte[BLOCK_BYTES] : block;
    }

    /** Returns whether the pool has kept the block, which it does not if it is full. */
    boolean release(byte[] block) {
        return blocks.size() < maxBlocks && blocks.offer(block);
    }

    /** Changes how many bytes the pool keeps, and drops the blocks beyond it. */
    public void limitTo(long bytes) {
        maxBlocks = bytes / BLOCK_BYTES;
        for (long excess = blocks.size() - maxBlocks; excess > 0; excess--) {
            var _ = blocks.poll();
        }
    }

    public long keptBytes() {
        return (long) blocks.size() * BLOCK_BYTES;
    }
}
