package dev.anvil.storage.engine.disk;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Aligned buffers for the direct writes of a drive. They are created on demand and reused. */
class StagingBuffers {
    static final int BYTES = 1 << 20;

    private final Deque<ByteBuffer> free = new ArrayDeque<>();

    /** Returns a buffer that is aligned to the block size. The caller must {@link #release} it. */
    ByteBuffer take(int blockBytes) {
        ByteBuffer buffer = poll();
        return buffer != null
                ? buffer.clear()
                : ByteBuffer.allocateDirect(BYTES + blockBytes)
                        .alignedSlice(blockBytes)
                        .slice(0, BYTES);
    }

    synchronized void release(ByteBuffer buffer) {
        free.push(buffer);
    }

    synchronized void dropUnused() {
        free.clear();
    }

    private synchronized @Nullable ByteBuffer poll() {
        return free.poll();
    }
}
