package dev.anvil.runtime.memory;

import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A pool of off-heap buffers for drives and sockets, which avoids copying, clearing and garbage collection. The
 * pool is bounded; beyond the bound callers get heap buffers. A buffer that is never returned, because its message was
 * dropped, is eventually garbage collected and then no longer counted.
 */
public final class DirectBufferPool {
    /** Sizes are powers of two plus the size of a record header. */
    private static final int SMALLEST_EXPONENT = 12;

    private static final int LARGEST_EXPONENT = 20;
    private static final int EXTRA_BYTES = 4096;

    private final Queue<ByteBuffer>[] free = queues();
    private final MemoryAccount memory;
    private final Cleaner cleaner =
            Cleaner.create(Thread.ofPlatform().daemon().name("direct-buffers").factory());

    public DirectBufferPool(MemoryAccount memory) {
        this.memory = memory;
        memory.whenIdle(() -> Arrays.stream(free).forEach(Queue::clear));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Java does not support arrays of generic types.
    private static Queue<ByteBuffer>[] queues() {
        Queue[] queues = new Queue[LARGEST_EXPONENT - SMALLEST_EXPONENT + 1];
        for (int i = 0; i < queues.length; i++) {
            // The buffer that was returned last is the most likely to be in the processor's cache.
            queues[i] = Collections.asLifoQueue(new ConcurrentLinkedDeque<>());
        }
        return queues;
    }

    /** Returns a buffer without memory yet, to be closed after its last use. */
    public PooledBuffer newBuffer() {
        return new PooledBuffer();
    }

    /** The action of the cleaner must not capture a {@link PooledBuffer}, which would keep the buffer for ever. */
    private ByteBuffer allocate(int capacity) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(capacity);
        cleaner.register(buffer, () -> memory.release(capacity));
        return buffer;
    }

    private static int sizeClass(int size) {
        int exponent = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, size - EXTRA_BYTES) - 1);
        return Math.max(0, exponent - SMALLEST_EXPONENT);
    }

    public final class PooledBuffer implements AutoCloseable {
        private final Queue<ByteBuffer> noQueue = new ConcurrentLinkedQueue<>();
        private Queue<ByteBuffer> returnQueue = noQueue;
        private ByteBuffer pooledBuffer = ByteBuffer.allocate(0);

        /** Returns a buffer with exactly this many bytes, and returns the previous one to the pool. */
        public ByteBuffer take(int size) {
            ByteBuffer direct = tryTake(size);
            return direct == null ? ByteBuffer.allocate(size) : direct;
        }

        /** Returns null instead of a heap buffer. */
        public @Nullable ByteBuffer tryTake(int size) {
            close();
            int sizeClass = sizeClass(size);
            if (sizeClass >= free.length) {
                return null;
            }
            ByteBuffer buffer = free[sizeClass].poll();
            if (buffer == null) {
                int capacity = (1 << (sizeClass + SMALLEST_EXPONENT)) + EXTRA_BYTES;
                if (!memory.tryReserve(capacity)) {
                    return null;
                }
                buffer = allocate(capacity);
            }
            returnQueue = free[sizeClass];
            pooledBuffer = buffer;
            return buffer.slice(0, size);
        }

        /** Returns the buffer to the pool. Idempotent. */
        @Override
        public void close() {
            Queue<ByteBuffer> to = returnQueue;
            returnQueue = noQueue;
            if (to != noQueue) {
                to.add(pooledBuffer);
            }
        }
    }
}
