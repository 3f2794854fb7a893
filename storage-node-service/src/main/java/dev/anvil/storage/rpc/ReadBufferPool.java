package dev.anvil.storage.rpc;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A pool of off-heap buffers that records are read into, which avoids copying, clearing and garbage collection. The
 * pool is bounded; beyond the bound readers get heap buffers. A buffer that is never returned, because its message was
 * dropped, is eventually garbage collected and then no longer counted.
 */
final class ReadBufferPool {
    /** Sizes are powers of two plus the size of a record header. */
    private static final int SMALLEST_EXPONENT = 12;

    private static final int LARGEST_EXPONENT = 20;
    private static final int EXTRA_BYTES = 4096;

    private final Queue<ByteBuffer>[] free = queues();
    private final MemoryAccount memory;
    private final Cleaner cleaner =
            Cleaner.create(Thread.ofPlatform().daemon().name("record-buffers").factory());

    ReadBufferPool(MemoryAccount memory) {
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

    /** Returns a buffer for one record, to be closed after the record is sent. */
    PooledBuffer newBuffer() {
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

    final class PooledBuffer implements ReadBufferAllocator, AutoCloseable {
        private final Queue<ByteBuffer> noQueue = new ConcurrentLinkedQueue<>();
        private Queue<ByteBuffer> returnQueue = noQueue;
        private ByteBuffer pooledBuffer = ByteBuffer.allocate(0);

        @Override
        public ByteBuffer take(int size) {
            close();
            int sizeClass = sizeClass(size);
            if (sizeClass >= free.length) {
                return ByteBuffer.allocate(size);
            }
            ByteBuffer buffer = free[sizeClass].poll();
            if (buffer == null) {
                int capacity = (1 << (sizeClass + SMALLEST_EXPONENT)) + EXTRA_BYTES;
                if (!memory.tryReserve(capacity)) {
                    return ByteBuffer.allocate(size);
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
