package dev.anvil.gateway.protocol.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The buffers that a request lends to its event loop for sending.
 *
 * <p>Netty keeps a written buffer until the socket has taken all of it, which a stalled client can delay for ever. The
 * buffers of a download belong to the drives, so Netty never gets them. The event loop reaches them only through this
 * class, and only while it holds the lock. The request can therefore take them back at any time, and their positions
 * tell it exactly how many bytes have left.
 */
final class Loan {
    static final ByteBuffer[] NOTHING = {};

    /** The JDK copies heap buffers before each write, even if the socket then takes only a part. */
    private static final int MAX_COPIED_BYTES = 256 << 10;

    private enum State {
        LENT,
        /** The event loop has sent what the client accepts for now. */
        BLOCKED,
        SENT
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    private ByteBuffer[] buffers = NOTHING;
    private State state = State.SENT;
    private boolean complete;
    /** Each failed call gets an exception of its own, because an exception cannot suppress itself. */
    private @Nullable Supplier<IOException> failure;

    static long remainingIn(ByteBuffer[] buffers) {
        long bytes = 0;
        for (ByteBuffer buffer : buffers) {
            bytes += buffer.remaining();
        }
        return bytes;
    }

    void lend(ByteBuffer[] lent) throws IOException {
        lock.lock();
        try {
            if (complete) {
                return;
            }
            requireNoFailure();
            buffers = lent;
            state = State.LENT;
        } finally {
            lock.unlock();
        }
    }

    void takeBack() {
        lock.lock();
        try {
            buffers = NOTHING;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the event loop has tried to send, and returns whether it has sent everything. */
    boolean awaitAttempt() throws IOException, InterruptedException {
        lock.lock();
        try {
            while (state == State.LENT) {
                requireNoFailure();
                changed.await();
            }
            return state == State.SENT;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether everything was sent within this time. */
    boolean awaitSent(long nanos) throws IOException, InterruptedException {
        lock.lock();
        try {
            for (long left = nanos; state != State.SENT; left = changed.awaitNanos(left)) {
                requireNoFailure();
                if (left <= 0) {
                    return false;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void requireNoFailure() throws IOException {
        if (failure != null) {
            throw failure.get();
        }
    }

    boolean isComplete() {
        lock.lock();
        try {
            return complete;
        } finally {
            lock.unlock();
        }
    }

    long remaining() {
        lock.lock();
        try {
            return remainingIn(buffers);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a copy of the next bytes, which then count as sent, or null if there are none. */
    @Nullable
    ByteBuf copyNext(ByteBufAllocator allocator, int maxBytes) {
        lock.lock();
        try {
            int length = (int) Math.min(maxBytes, remainingIn(buffers));
            if (length <= 0) {
                return null;
            }
            ByteBuf copy = allocator.buffer(length, length);
            for (ByteBuffer buffer : buffers) {
                int count = Math.min(buffer.remaining(), copy.writableBytes());
                copy.writeBytes(buffer.slice(buffer.position(), count));
                buffer.position(buffer.position() + count);
            }
            return copy;
        } finally {
            lock.unlock();
        }
    }

    /** Writes what a socket in non-blocking mode accepts of the head and the loan, and returns the number of bytes. */
    long writeTo(GatheringByteChannel socket, ByteBuffer head) throws IOException {
        lock.lock();
        try {
            ByteBuffer[] all = new ByteBuffer[1 + buffers.length];
            all[0] = head;
            System.arraycopy(buffers, 0, all, 1, buffers.length);
            long written = 0;
            for (int from = 0, to = 0; from < all.length; from = to) {
                long offered = 0;
                for (long copied = 0; to < all.length && copied < MAX_COPIED_BYTES; to++) {
                    offered += all[to].remaining();
                    copied += all[to].isDirect() ? 0 : all[to].remaining();
                }
                long count = socket.write(all, from, to - from);
                written += count;
                if (count < offered) {
                    break;
                }
            }
            return written;
        } finally {
            lock.unlock();
        }
    }

    /** Ends an attempt to send. */
    void attempted() {
        lock.lock();
        try {
            if (state == State.LENT) {
                state = State.BLOCKED;
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Reports that no write of the response is waiting for the client. */
    void drained() {
        lock.lock();
        try {
            if (failure == null && remainingIn(buffers) == 0) {
                state = State.SENT;
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Reports that the last byte of the response has left. It no longer matters if the client disconnects. */
    void completed() {
        lock.lock();
        try {
            complete = true;
            state = State.SENT;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    void fail(Supplier<IOException> cause) {
        lock.lock();
        try {
            failure = failure == null ? cause : failure;
            buffers = NOTHING;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }
}
