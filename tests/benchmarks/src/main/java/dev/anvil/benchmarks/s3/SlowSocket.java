package dev.anvil.benchmarks.s3;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The socket of a client on a slow line: it has small buffers, and transfers 100 KB/s for a given time. */
final class SlowSocket extends Socket {
    static final int BYTES_PER_SECOND = 100_000;
    static final int BUFFER_BYTES = 32 << 10;

    private final long began = System.nanoTime();
    private final long slowNanos;
    private long transferred;

    SlowSocket(Duration slowFor) throws SocketException {
        this.slowNanos = slowFor.toNanos();
        setReceiveBufferSize(BUFFER_BYTES);
        setSendBufferSize(BUFFER_BYTES);
    }

    /** Returns whether the server has allowed at least half of the rate. */
    boolean hasKeptUp() {
        return 2 * nanosOfTransfer() >= slowNanos;
    }

    private long nanosOfTransfer() {
        return TimeUnit.SECONDS.toNanos(transferred) / BYTES_PER_SECOND;
    }

    private void pace(int bytes) {
        long elapsed = System.nanoTime() - began;
        if (elapsed < slowNanos) {
            transferred += bytes;
            LockSupport.parkNanos(nanosOfTransfer() - elapsed);
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int bytes = in.read(buffer, offset, length);
                pace(bytes);
                return bytes;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] buffer, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += BUFFER_BYTES) {
                    int bytes = Math.min(BUFFER_BYTES, length - done);
                    out.write(buffer, offset + done, bytes);
                    pace(bytes);
                }
            }
        };
    }
}
