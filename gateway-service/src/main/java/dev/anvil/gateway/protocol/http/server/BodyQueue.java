package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.ClientMemory;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a request body that has arrived and was not read yet. The event loop adds to it, and the request reads.
 *
 * <p>The queue copies what it receives and joins small pieces. Its memory therefore follows the number of bytes and
 * not the number of packets, and is charged to the {@link ClientMemory}.
 */
final class BodyQueue {
    /** The limit until the request asks for more, and the size up to which pieces are joined. */
    static final int SMALL_BYTES = 16 << 10;

    static final int LARGE_BYTES = 256 << 10;

    /** Larger pieces would not be reused by the pool. */
    private static final int MAX_PIECE_BYTES = 64 << 10;

    private final ClientMemory memory;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ByteBuf> pieces = new ArrayDeque<>(2);

    private volatile int limit = SMALL_BYTES;
    private volatile int bytes;
    private long capacityBytes;
    private volatile long reservedBytes;
    private boolean ended;
    /** Each failed call gets an exception of its own, because an exception cannot suppress itself. */
    private @Nullable Supplier<IOException> failure;

    BodyQueue(ClientMemory memory, boolean ended) {
        this.memory = memory;
        this.ended = ended;
    }

    /** Charges at least this much from now on, for a client that cannot be kept from sending it. */
    void reserve(long reserved) {
        lock.lock();
        try {
            setMemory(capacityBytes, failure == null ? reserved : 0);
        } finally {
            lock.unlock();
        }
    }

    boolean isReserved() {
        return reservedBytes > 0;
    }

    void setLimit(int newLimit) {
        limit = newLimit;
    }

    /** Returns how many more bytes the queue should take now, which can be negative. */
    int freeBytes() {
        return limit - bytes;
    }

    boolean isHalfEmpty() {
        return bytes <= limit / 2;
    }

    /** Does not wake the reader, so that one wake-up can follow many pieces. */
    void add(ByteBuf data, boolean last) {
        lock.lock();
        try {
            if (failure == null) {
                ended = last;
                append(data, last);
            }
        } finally {
            lock.unlock();
        }
    }

    private void append(ByteBuf data, boolean last) {
        int length = data.readableBytes();
        for (int copied = 0; copied < length; ) {
            if (pieces.isEmpty() || !pieces.getLast().isWritable()) {
                int capacity = Math.clamp(length - copied, last ? 1 : SMALL_BYTES, MAX_PIECE_BYTES);
                setMemory(capacityBytes + capacity, reservedBytes);
                pieces.add(ClientBuffers.HEAP.heapBuffer(capacity));
            }
            int count = Math.min(length - copied, pieces.getLast().writableBytes());
            pieces.getLast().writeBytes(data, data.readerIndex() + copied, count);
            copied += count;
        }
        bytes = bytes + length;
    }

    void wakeReader() {
        lock.lock();
        try {
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Returns 0 if no bytes are waiting, and -1 at the end of the body. */
    int read(byte[] target, int offset, int length) throws IOException {
        lock.lock();
        try {
            if (failure != null) {
                throw failure.get();
            }
            int count = 0;
            while (count < length && !pieces.isEmpty()) {
                ByteBuf piece = pieces.getFirst();
                int step = Math.min(length - count, piece.readableBytes());
                piece.readBytes(target, offset + count, step);
                count += step;
                if (!piece.isReadable()) {
                    releaseFirst();
                }
            }
            bytes = bytes - count;
            return count == 0 && ended ? -1 : count;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until {@link #read} has a result, but not longer than this time. */
    void await(long nanos) throws InterruptedException {
        lock.lock();
        try {
            for (long left = nanos; left > 0 && pieces.isEmpty() && !ended && failure == null; ) {
                left = changed.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Releases the queue, and makes all further reads fail. */
    void fail(Supplier<IOException> cause) {
        lock.lock();
        try {
            failure = failure == null ? cause : failure;
            while (!pieces.isEmpty()) {
                releaseFirst();
            }
            setMemory(0, 0);
            bytes = 0;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private void releaseFirst() {
        ByteBuf piece = pieces.removeFirst();
        setMemory(capacityBytes - piece.capacity(), reservedBytes);
        piece.release();
    }

    private void setMemory(long capacity, long reserved) {
        memory.charge(Math.max(capacity, reserved) - Math.max(capacityBytes, reservedBytes));
        capacityBytes = capacity;
        reservedBytes = reserved;
    }
}
