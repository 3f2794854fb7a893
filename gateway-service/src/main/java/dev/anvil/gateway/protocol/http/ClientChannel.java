package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.ConnectionCost;
import dev.anvil.gateway.security.admission.ReadPermit;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.runtime.http.ClientConnectionActivity;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.connector.ClientAbortException;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.jspecify.annotations.Nullable;

/**
 * A connection of a client, with or without TLS. It bypasses the socket buffers of Tomcat, so that an idle connection
 * needs none, and lets a request wait for its client for a limited time, which the servlet API cannot.
 */
final class ClientChannel extends NioChannel {
    /** The head of a request also exists as raw and decoded texts. */
    private static final int COPIES_OF_HEAD = 4;

    /** A limited socket takes this many bytes after {@link #awaitDrained}, which is more than a unit. */
    static final int REFILL_BYTES = 320 << 10;

    /** Linux doubles it, and by default allows no more. */
    private static final int LIMITED_SOCKET_BYTES = 208 << 10;

    private static final int DRAINING_SOCKET_BYTES = 64 << 10;

    /** Smaller writes are collected. */
    private static final int MAX_PENDING_BYTES = 16 << 10;

    /**
     * Linux reports a socket as writable only when a third of its buffer is free, which takes a healthy client many
     * seconds. A write succeeds earlier, and shows that the client reads.
     */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    /** Called when the body of a request has no data. Returns whether to read again before Tomcat waits. */
    interface InputWait {
        boolean await() throws IOException;
    }

    private final NioChannel transport;
    private final ClientMemory memory;
    private final int weight;
    private final long silenceNanos;
    private final ReadPermit readPermit = new ReadPermit();
    private final Semaphore ready = new Semaphore(0);
    private final ByteBuffer none = ByteBuffer.allocate(0);
    private ByteBuffer pending = none;

    /** The part of the relay's header that has arrived, or null if no header is expected any more. */
    private @Nullable ByteBuffer partialHeader;

    private @Nullable RelayHeader relayHeader;
    private @Nullable IOException failure;
    private @Nullable InputWait inputWait;
    private volatile @Nullable SlowTransferDetector transfer;
    private long chargedBytes;
    private boolean freed;
    private boolean limited;

    ClientChannel(
            SocketBufferHandler buffers, NioChannel transport, ClientMemory memory, int weight, Duration silence) {
        super(buffers);
        this.transport = transport;
        this.memory = memory;
        this.weight = weight;
        this.silenceNanos = silence.toNanos();
    }

    /** No request is read from this connection unless it begins with a valid {@link RelayHeader}. */
    void requireRelayHeader() {
        partialHeader = ByteBuffer.allocate(RelayHeader.BYTES);
    }

    /** Returns null if the client has connected to Tomcat itself. */
    @Nullable
    RelayHeader relayHeader() {
        return relayHeader;
    }

    /** Sets how much of the memory for clients this connection has. */
    synchronized void charge(long bytes) {
        if (!freed) {
            memory.charge(bytes - chargedBytes);
            chargedBytes = bytes;
        }
    }

    synchronized long chargedBytes() {
        return chargedBytes;
    }

    @Override
    public synchronized void free() {
        charge(0);
        freed = true;
    }

    boolean holdsBuffers() {
        return transport instanceof TlsChannel tls && (!tls.isHandshakeComplete() || tls.holdsBuffers());
    }

    /** Begins a request, and charges for the size of its head. */
    SlowTransferDetector begin(Admission admission, ClientConnectionActivity connection, int headBytes) {
        long bytes = ConcurrencyLimits.OPEN_REQUEST_BYTES
                + (long) COPIES_OF_HEAD * headBytes
                + (holdsBuffers() ? TlsChannel.RECORD_BYTES : 0);
        charge(ConcurrencyLimits.connectionBytes(transport instanceof TlsChannel) + bytes);
        SlowTransferDetector begun = admission.transfer(connection::shutdown, new ConnectionCost(bytes, weight));
        begun.setSocketBytes(socketBytes());
        transfer = begun;
        return begun;
    }

    ReadPermit readPermit() {
        return readPermit;
    }

    void end() {
        transfer = null;
        inputWait = null;
    }

    void setInputWait(InputWait wait) {
        inputWait = wait;
    }

    /** Returns whether the event is meant for a waiting request, and not for Tomcat. */
    boolean wake(SocketEvent event) {
        boolean own = event == SocketEvent.OPEN_WRITE
                ? isHandshakeComplete()
                : event == SocketEvent.OPEN_READ && transfer != null;
        if (own) {
            ready.release();
        }
        return own;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        // Tomcat has limited the buffer of the request to the size of its own small one.
        target.limit(target.capacity());
        int count = readAfterHeader(target);
        if (count == 0) {
            readPermit.release();
        }
        while (count == 0 && inputWait != null && inputWait.await()) {
            count = transport.read(target);
        }
        return count;
    }

    private int readAfterHeader(ByteBuffer target) throws IOException {
        ByteBuffer header = partialHeader;
        if (header != null) {
            int count = transport.read(header);
            if (header.hasRemaining()) {
                return Math.min(count, 0);
            }
            relayHeader = RelayHeader.decode(header.array());
            partialHeader = null;
        }
        return transport.read(target);
    }

    /** Keeps the system from buffering megabytes for this client. It cannot be undone. */
    void limitSocketBuffer() throws IOException {
        if (!limited) {
            limited = true;
            if (transfer instanceof SlowTransferDetector rate) {
                rate.setSocketBytes(socketBytes());
            }
            resizeIfLimited(LIMITED_SOCKET_BYTES);
        }
    }

    private long socketBytes() {
        return limited ? 2L * LIMITED_SOCKET_BYTES : Admission.MAX_SOCKET_BYTES;
    }

    boolean isLimited() {
        return limited;
    }

    /**
     * Waits until the socket is writable, or nearly empty if it is limited. A smaller buffer during the wait has the
     * effect of {@code TCP_NOTSENT_LOWAT}, which Java does not offer.
     */
    void awaitDrained(Duration timeout) throws IOException {
        resizeIfLimited(DRAINING_SOCKET_BYTES);
        var _ = awaitWritable(timeout.toNanos());
        resizeIfLimited(LIMITED_SOCKET_BYTES);
    }

    private void resizeIfLimited(int bytes) throws ClientAbortException {
        try {
            if (limited) {
                sc.setOption(StandardSocketOptions.SO_SNDBUF, bytes);
            }
        } catch (IOException e) {
            throw new ClientAbortException(e);
        }
    }

    /** Sends the bytes now or with later ones. */
    void append(ByteBuffer bytes) throws IOException {
        int size = pending.remaining() + bytes.remaining();
        if (size > MAX_PENDING_BYTES) {
            send(bytes);
        } else if (pending.position() + size > pending.capacity()) {
            pending = ByteBuffer.allocate(Math.min(2 * size, MAX_PENDING_BYTES))
                    .put(pending)
                    .put(bytes)
                    .flip();
        } else {
            int end = pending.limit();
            pending.limit(end + bytes.remaining()).duplicate().position(end).put(bytes);
        }
    }

    void flush() throws IOException {
        if (pending.hasRemaining()) {
            send(none);
        }
    }

    /** Sends all bytes, unless the client is silent or too slow. */
    void send(ByteBuffer bytes) throws IOException {
        long silent = 0;
        int remaining = bytes.remaining();
        while (!trySend(bytes)) {
            silent = bytes.remaining() < remaining ? 0 : silent;
            remaining = bytes.remaining();
            if (silent > silenceNanos || (transfer instanceof SlowTransferDetector rate && rate.isTooSlow())) {
                failure = new SocketTimeoutException("the client reads the response too slowly");
                throw failure;
            }
            silent += awaitWritable(PROBE_INTERVAL.toNanos());
        }
    }

    /** Sends what the socket accepts without waiting, and returns whether that was all. */
    boolean trySend(ByteBuffer bytes) throws IOException {
        if (failure != null) {
            throw new ClientAbortException(failure);
        }
        try {
            long count = transport.write(new ByteBuffer[] {pending, bytes}, 0, 2);
            if (transfer instanceof SlowTransferDetector rate) {
                rate.addBytes(count);
            }
        } catch (IOException e) {
            failure = e;
            throw new ClientAbortException(e);
        }
        pending = pending.hasRemaining() ? pending : none;
        return pending == none && !bytes.hasRemaining() && transport.getOutboundRemaining() == 0;
    }

    /** Returns the nanoseconds that have passed. */
    long awaitWritable(long nanos) throws IOException {
        socketWrapper.setWriteTimeout(0);
        SlowTransferDetector rate = transfer;
        if (rate != null) {
            rate.startWait();
        }
        long waited = await(socketWrapper::registerWriteInterest, nanos);
        if (rate != null) {
            rate.endWait(0);
        }
        return waited;
    }

    /** Returns the nanoseconds that have passed. */
    long awaitReadable(long nanos) throws IOException {
        socketWrapper.updateLastRead();
        return await(socketWrapper::registerReadInterest, nanos);
    }

    private long await(Runnable registration, long nanos) throws IOException {
        long start = System.nanoTime();
        readPermit.release();
        ready.drainPermits();
        limitWait(nanos);
        registration.run();
        try {
            var _ = ready.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a client");
        } finally {
            limitWait(Long.MAX_VALUE);
        }
        return System.nanoTime() - start;
    }

    private void limitWait(long nanos) {
        if (transfer instanceof SlowTransferDetector rate) {
            rate.limitWait(nanos);
        }
    }

    /** Tomcat also calls this without a socket, to prepare a closed channel for a reuse that is switched off. */
    @Override
    public void reset(@Nullable SocketChannel socket, @Nullable NioSocketWrapper newWrapper) throws IOException {
        if (socket != null) {
            super.reset(socket, newWrapper);
            transport.reset(socket, newWrapper);
        }
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        send(bytes);
        return length;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return transport.write(sources, offset, length);
    }

    @Override
    public int handshake(boolean read, boolean write) throws IOException {
        return transport.handshake(read, write);
    }

    @Override
    public boolean isHandshakeComplete() {
        return transport.isHandshakeComplete();
    }

    /** Tomcat would not call {@link #free} after a failure. */
    @Override
    public void close() throws IOException {
        free();
        transport.close(true);
    }
}
