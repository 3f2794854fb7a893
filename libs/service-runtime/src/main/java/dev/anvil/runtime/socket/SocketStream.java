package dev.anvil.runtime.socket;

import dev.anvil.runtime.memory.DirectBufferPool;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a blocking channel, through TLS if there is an engine. The JDK's {@code SSLSocket} would accept only
 * arrays, and cannot use BoringSSL. One thread may read while another one writes.
 */
final class SocketStream {
    /** Eight records of TLS. */
    private static final int RECEIVE_BYTES = 132 << 10;

    /** A unit of the usual size leaves in one system call, because each call may wake the receiver. */
    private static final int SEND_BYTES = 260 << 10;

    /** An engine demands this much buffer space for a record, which has at most 16 KiB of content. */
    private static final int RECORD_BYTES = 20 << 10;

    private final SocketChannel channel;
    private final @Nullable SSLEngine tls;
    private final DirectBufferPool buffers;
    private final List<DirectBufferPool.PooledBuffer> pooled = new ArrayList<>();

    /** The plain bytes that have arrived and that no reader has taken yet. */
    private final ByteBuffer unread;

    private final ByteBuffer wireIn;
    private boolean released;

    SocketStream(SocketChannel channel, @Nullable SSLEngine tls, DirectBufferPool buffers) {
        this.channel = channel;
        this.tls = tls;
        this.buffers = buffers;
        this.unread = take(RECORD_BYTES).flip();
        this.wireIn = (tls == null ? ByteBuffer.allocate(0) : take(RECEIVE_BYTES)).flip();
    }

    private ByteBuffer take(int bytes) {
        pooled.add(buffers.newBuffer());
        return pooled.getLast().take(bytes);
    }

    /** @param processors is held while the engine computes, and not while it waits for the other end */
    void shakeHands(Semaphore processors) throws IOException {
        if (tls == null) {
            return;
        }
        ByteBuffer wireOut = ByteBuffer.allocate(RECORD_BYTES);
        for (boolean begun = false; !begun || isShakingHands(tls); begun = true) {
            boolean needsInput;
            processors.acquireUninterruptibly();
            try {
                needsInput = advanceHandshake(tls, begun, wireOut);
            } finally {
                processors.release();
            }
            flush(wireOut);
            if (needsInput) {
                receiveRecords();
            }
        }
    }

    private static boolean isShakingHands(SSLEngine engine) {
        SSLEngineResult.HandshakeStatus status = engine.getHandshakeStatus();
        return status != SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING
                && status != SSLEngineResult.HandshakeStatus.FINISHED;
    }

    /** Returns whether the engine waits for the other end. */
    private boolean advanceHandshake(SSLEngine engine, boolean begun, ByteBuffer wireOut) throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        if (!begun) {
            engine.beginHandshake();
            return false;
        }
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> runTasks(engine);
            case NEED_WRAP -> requireOpen(engine.wrap(ByteBuffer.allocate(0), wireOut));
            default -> {
                // The first frame may follow the last message of the handshake in the same call.
                unread.compact();
                boolean advanced = decrypt(engine, unread);
                unread.flip();
                return !advanced && engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_UNWRAP;
            }
        }
        return false;
    }

    private static boolean runTasks(SSLEngine engine) {
        boolean any = false;
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
            any = true;
        }
        return any;
    }

    /** Fills the buffer. */
    void read(ByteBuffer target) throws IOException {
        requireBuffers();
        while (target.hasRemaining()) {
            if (unread.hasRemaining()) {
                int count = Math.min(unread.remaining(), target.remaining());
                target.put(unread.slice(unread.position(), count));
                unread.position(unread.position() + count);
            } else if (target.remaining() >= RECORD_BYTES) {
                readSome(target);
            } else {
                readSome(unread.clear());
                unread.flip();
            }
        }
    }

    private void readSome(ByteBuffer target) throws IOException {
        if (tls == null) {
            readChannel(target);
        } else if (!decrypt(tls, target)) {
            receiveRecords();
        }
    }

    /** Returns false if the engine has made no progress, as with an incomplete record. */
    private boolean decrypt(SSLEngine engine, ByteBuffer target) throws IOException {
        // After a bad tag, the JDK clears a direct buffer from its start, so it gets only the free part.
        SSLEngineResult result = requireOpen(engine.unwrap(wireIn, target.slice()));
        target.position(target.position() + result.bytesProduced());
        return result.bytesConsumed() > 0 || result.bytesProduced() > 0 || runTasks(engine);
    }

    private void receiveRecords() throws IOException {
        if (!wireIn.compact().hasRemaining()) {
            throw new SSLException("the engine does not accept the records that have arrived");
        }
        readChannel(wireIn);
        wireIn.flip();
    }

    private void readChannel(ByteBuffer target) throws IOException {
        if (channel.read(target) < 0) {
            throw new EOFException("the other service has closed the connection");
        }
    }

    /** Sends the remaining bytes of both buffers. */
    void write(ByteBuffer first, ByteBuffer second) throws IOException {
        requireBuffers();
        if (tls == null) {
            ByteBuffer[] both = {first, second};
            while (first.hasRemaining() || second.hasRemaining()) {
                channel.write(both);
            }
            return;
        }
        // An idle socket needs no buffer, and the one that was returned last is still in the processor's cache.
        try (DirectBufferPool.PooledBuffer buffer = buffers.newBuffer()) {
            ByteBuffer wireOut = buffer.take(second.hasRemaining() ? SEND_BYTES : RECORD_BYTES);
            encrypt(tls, first, wireOut);
            encrypt(tls, second, wireOut);
            flush(wireOut);
        }
    }

    private void encrypt(SSLEngine engine, ByteBuffer plain, ByteBuffer wireOut) throws IOException {
        while (plain.hasRemaining()) {
            SSLEngineResult result = requireOpen(engine.wrap(plain, wireOut));
            if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW && wireOut.position() > 0) {
                flush(wireOut);
            } else if (result.bytesProduced() == 0) {
                throw new SSLException("the engine makes no progress: " + result);
            }
        }
    }

    private void flush(ByteBuffer wireOut) throws IOException {
        wireOut.flip();
        while (wireOut.hasRemaining()) {
            channel.write(wireOut);
        }
        wireOut.clear();
    }

    private static SSLEngineResult requireOpen(SSLEngineResult result) throws EOFException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("the other service has ended the session of TLS");
        }
        return result;
    }

    /** Released buffers may belong to another connection already. */
    private void requireBuffers() throws ClosedChannelException {
        if (released || !channel.isOpen()) {
            throw new ClosedChannelException();
        }
    }

    /** Called when no thread reads or writes. */
    void release() {
        if (!released) {
            released = true;
            pooled.forEach(DirectBufferPool.PooledBuffer::close);
            ReferenceCountUtil.release(tls);
        }
    }
}
