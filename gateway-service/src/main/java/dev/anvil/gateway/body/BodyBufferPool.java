package dev.anvil.gateway.body;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** A pool of large buffers, because allocating and clearing them costs more than copying into them. */
public final class BodyBufferPool {
    public static final int BLOCK_BYTES = 128 * 1024;
    private static final int MAX_BLOCKS = 192;

    private final BlockingQueue<byte[]> blocks = new ArrayBlockingQueue<>(MAX_BLOCKS);

    byte[] acquire() {
        byte[] block = blocks.poll();
        return block == null ? new byte[BLOCK_BYTES] : block;
    }

    /** Returns whether the pool has kept the block, which it does not if it is full. */
    boolean release(byte[] block) {
        return blocks.offer(block);
    }
}
