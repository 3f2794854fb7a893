package dev.anvil.gateway.protocol.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;

/**
 * Tomcat's TLS, which has buffers only while they contain a part of a record. No method blocks. They are synchronized
 * because another thread can close the connection, and a buffer must never belong to two connections.
 */
final class TlsChannel extends SecureNioChannel {
    /** More than the largest record. */
    static final int RECORD_BYTES = 17 << 10;

    private static final BlockingQueue<ByteBuffer> POOL = new ArrayBlockingQueue<>(64);

    private final ByteBuffer none = ByteBuffer.allocate(0);
    /** The rest of a record for which the reader had no space. */
    private ByteBuffer decrypted = none;

    TlsChannel(NioEndpoint endpoint) {
        super(
                new SocketBufferHandler(0, 0, false) {
                    @Override
                    public void expand(int size) {
                        // Handshakes carry no data, and all other records are decrypted into buffers that are large
                        // enough.
                    }
                },
                endpoint);
        netInBuffer = none;
        netOutBuffer = none;
    }

    @Override
    public synchronized int handshake(boolean read, boolean write) throws IOException {
        borrowBuffers();
        try {
            return super.handshake(read, write);
        } finally {
            returnBuffers();
        }
    }

    @Override
    public synchronized int read(ByteBuffer target) throws IOException {
        borrowBuffers();
        try {
            if (decrypted == none) {
                if (target.remaining() >= RECORD_BYTES) {
                    return super.read(target);
                }
                ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES);
                if (super.read(record) < 0) {
                    return -1;
                }
                decrypted = record.flip();
            }
            int count = Math.min(target.remaining(), decrypted.remaining());
            target.put(decrypted.slice(decrypted.position(), count));
            decrypted = count == decrypted.remaining() ? none : decrypted.position(decrypted.position() + count);
            return count;
        } finally {
            returnBuffers();
        }
    }

    /** Writes as many records as the socket accepts. */
    @Override
    public synchronized long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        borrowBuffers();
        try {
            long total = 0;
            for (int i = offset; i < offset + length; i++) {
                while (flush(netOutBuffer) && sources[i].hasRemaining()) {
                    total += super.write(sources, offset, length);
                    if (sslEngine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
                        throw new SSLException("the client has begun a renegotiation, which is not supported");
                    }
                }
            }
            return total;
        } finally {
            returnBuffers();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        borrowBuffers();
        try {
            super.close();
        } finally {
            returnBuffers();
        }
    }

    synchronized boolean holdsBuffers() {
        return netInBuffer != none || netOutBuffer != none || decrypted != none;
    }

    private void borrowBuffers() {
        netInBuffer = netInBuffer == none ? borrow() : netInBuffer;
        netOutBuffer = netOutBuffer == none ? borrow().limit(0) : netOutBuffer;
    }

    private void returnBuffers() {
        netInBuffer = netInBuffer.position() == 0 ? giveBack(netInBuffer) : netInBuffer;
        netOutBuffer = netOutBuffer.hasRemaining() ? netOutBuffer : giveBack(netOutBuffer);
    }

    private static ByteBuffer borrow() {
        ByteBuffer buffer = POOL.poll();
        return buffer == null ? ByteBuffer.allocate(RECORD_BYTES) : buffer.clear();
    }

    private ByteBuffer giveBack(ByteBuffer buffer) {
        if (buffer.capacity() == RECORD_BYTES) {
            var _ = POOL.offer(buffer);
        }
        return none;
    }
}
