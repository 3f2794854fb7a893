package dev.anvil.postgres.tunnel;

import dev.anvil.runtime.background.SingleConsumerQueue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A socket for the JDBC driver whose other end is a {@link Pipe} in this process. Closing either end closes both. */
final class InProcessSocket extends Socket {
    private static final int MAX_PIECE_BYTES = 128 << 10;

    /** The driver relies on a receive buffer of 64 KiB while it sends a batch, whose answers may be short. */
    private static final int BUFFER_BYTES = 2 * MAX_PIECE_BYTES;

    private static final byte[] END = {};

    /** The bytes on their way in one direction. */
    private static final class Direction {
        private final SingleConsumerQueue<byte[]> pieces = new SingleConsumerQueue<>();
        private final Semaphore freeBytes = new Semaphore(BUFFER_BYTES);
    }

    private final Direction requests = new Direction();
    private final Direction responses = new Direction();
    private final AtomicBoolean ended = new AtomicBoolean();
    private volatile int timeoutMillis;

    private final InputStream in = new InputStream() {
        private ByteBuffer unread = ByteBuffer.wrap(END);

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (!unread.hasRemaining() && length > 0) {
                unread = ByteBuffer.wrap(take(responses, timeoutMillis));
            }
            int count = Math.min(length, unread.remaining());
            unread.get(bytes, offset, count);
            return count == 0 && length > 0 ? -1 : count;
        }

        @Override
        public int available() {
            return unread.remaining();
        }

        @Override
        public void close() throws IOException {
            InProcessSocket.this.close();
        }
    };

    private final OutputStream out = new OutputStream() {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int from = offset; from < offset + length; from += MAX_PIECE_BYTES) {
                put(requests, Arrays.copyOfRange(bytes, from, Math.min(offset + length, from + MAX_PIECE_BYTES)));
            }
        }

        @Override
        public void close() throws IOException {
            InProcessSocket.this.close();
        }
    };

    Pipe otherEnd() {
        return new Pipe() {
            @Override
            public byte[] read() throws IOException {
                return take(requests, 0);
            }

            @Override
            public void write(byte[] bytes) throws IOException {
                put(responses, bytes);
            }

            @Override
            public void close() {
                end();
            }
        };
    }

    private void put(Direction direction, byte[] piece) throws IOException {
        if (!ended.get()) {
            direction.freeBytes.acquireUninterruptibly(chargeFor(piece));
        }
        if (ended.get()) {
            throw new SocketException("the connection to the catalogue has ended");
        }
        direction.pieces.add(piece);
    }

    private static int chargeFor(byte[] piece) {
        return Math.min(piece.length, BUFFER_BYTES);
    }

    /** Returns what was sent before the end, and then no bytes. */
    private static byte[] take(Direction direction, int timeoutMillis) throws IOException {
        try {
            byte[] piece = timeoutMillis == 0
                    ? direction.pieces.take()
                    : direction.pieces.poll(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
            if (piece == null) {
                throw new SocketTimeoutException("Read timed out");
            }
            if (piece.length == 0) {
                direction.pieces.add(END);
            }
            direction.freeBytes.release(chargeFor(piece));
            return piece;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SocketException("interrupted while waiting for the catalogue");
        }
    }

    private void end() {
        if (ended.compareAndSet(false, true)) {
            for (Direction direction : List.of(requests, responses)) {
                direction.pieces.add(END);
                direction.freeBytes.release(BUFFER_BYTES);
            }
        }
    }

    @Override
    public InputStream getInputStream() {
        return in;
    }

    @Override
    public OutputStream getOutputStream() {
        return out;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public void close() throws IOException {
        end();
        super.close();
    }
}
