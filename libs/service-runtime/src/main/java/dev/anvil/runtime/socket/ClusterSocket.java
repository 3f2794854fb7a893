package dev.anvil.runtime.socket;

import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.ClusterTls;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import jdk.net.ExtendedSocketOptions;

/**
 * A blocking connection with another service, for virtual threads. It carries frames, which consist of a short header
 * and of content that the receiver reads straight into a buffer of its choice.
 *
 * <p>One thread receives, and is the only one that calls {@link #close}. Any thread may send, or {@link #abort} the
 * connection. A blocking channel has no timeouts, so each connection has a deadline, at which it is aborted.
 */
public final class ClusterSocket implements AutoCloseable {
    /** The ASCII codes of {@code ANVS}, with which neither TLS nor HTTP begins. */
    static final int PREFIX = 0x414e5653;

    /** The client waits for this byte after the prefix, so that Netty has read nothing else. */
    static final byte DETACHED = 'S';

    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_HEADER_BYTES = 8 << 10;
    private static final int TRIAL_BYTES = 256 << 10;
    private static final int LENGTH_BYTES = 2 * Integer.BYTES;
    private static final ByteBuffer NO_CONTENT = ByteBuffer.allocate(0);

    /** A machine that has lost its power is noticed after a minute, as by the keep-alive of gRPC. */
    private static final int KEEPALIVE_SECONDS = 15;

    private static final int KEEPALIVE_PROBES = 3;

    /** A deadline that is at least this far away can be set without waking the timer. */
    private static final long MAX_TIMER_NANOS = Duration.ofSeconds(30).toNanos();

    /** The header of a frame. Its content follows, and must be read before the next frame. */
    public record Frame(ByteBuffer header, int contentBytes) {}

    private final SocketChannel channel;
    private final SocketStream stream;
    private final Thread timer = Thread.ofVirtual().name("socket-deadline").unstarted(this::abortAtDeadline);
    private final ReentrantLock sendLock = new ReentrantLock();
    private final AtomicLong contentBytes = new AtomicLong();

    /** Guarded by this, like the next field. */
    private long deadline = System.nanoTime() + HANDSHAKE_TIMEOUT.toNanos();

    private long timerWakesAt = deadline;
    private volatile boolean expired;

    ClusterSocket(SocketChannel channel, Optional<SSLEngine> tls, DirectBufferPool buffers) {
        this.channel = channel;
        this.stream = new SocketStream(channel, tls.orElse(null), buffers);
        timer.start();
    }

    /**
     * Connects to the gRPC port of a service.
     *
     * @throws TooManySocketsException if the service accepts no further connection for now
     */
    public static ClusterSocket connect(
            HostPort address, Optional<ClusterTls> tls, ServiceCredential credential, DirectBufferPool buffers)
            throws IOException {
        InetSocketAddress resolved = new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
        ClusterSocket socket = new ClusterSocket(SocketChannel.open(), tls.map(ClusterTls::newClientEngine), buffers);
        try {
            socket.channel.connect(resolved);
            socket.configure();
            socket.channel.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, PREFIX));
            ByteBuffer answer = ByteBuffer.allocate(1);
            if (socket.channel.read(answer) != 1 || answer.get(0) != DETACHED) {
                throw new ProtocolException("the port has answered with another protocol, or closed the connection");
            }
            socket.stream.shakeHands(new Semaphore(1));
            socket.send(credential.currentProof().getBytes(StandardCharsets.US_ASCII));
            if (socket.receive(0).header().hasRemaining()) {
                throw new TooManySocketsException();
            }
            socket.sendTrial(buffers);
            socket.receiveTrial(buffers);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw socket.explain(e);
        } catch (RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Answers the prefix, and returns the proof of the client.
     *
     * @param processors is held while the handshake computes
     */
    String receiveProof(Semaphore processors) throws IOException {
        channel.configureBlocking(true);
        configure();
        channel.write(ByteBuffer.wrap(new byte[] {DETACHED}));
        stream.shakeHands(processors);
        return StandardCharsets.US_ASCII.decode(receive(0).header()).toString();
    }

    /** Answers a valid proof. An empty header accepts the connection. */
    void sendVerdict(boolean accepted) throws IOException {
        send(new byte[accepted ? 0 : 1]);
    }

    /** Some firewalls let a handshake of an unknown protocol pass, and then cut its content off. */
    void sendTrial(DirectBufferPool buffers) throws IOException {
        try (DirectBufferPool.PooledBuffer buffer = buffers.newBuffer()) {
            // A pooled buffer still has the bytes of an object.
            ByteBuffer zeros = buffer.take(TRIAL_BYTES);
            MemorySegment.ofBuffer(zeros).fill((byte) 0);
            send(new byte[0], zeros);
        }
    }

    void receiveTrial(DirectBufferPool buffers) throws IOException {
        try (DirectBufferPool.PooledBuffer buffer = buffers.newBuffer()) {
            var _ = receiveFully(buffer.take(receive(TRIAL_BYTES).contentBytes()));
        }
    }

    private void configure() throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_SECONDS);
            channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_SECONDS);
            channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
        }
    }

    public void send(byte[] header) throws IOException {
        send(header, NO_CONTENT);
    }

    /** Blocks until the system has taken the frame. The position of the content does not change. */
    public void send(byte[] header, ByteBuffer content) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(LENGTH_BYTES + header.length)
                .putInt(header.length)
                .putInt(content.remaining())
                .put(header)
                .flip();
        contentBytes.addAndGet(content.remaining());
        sendLock.lock();
        boolean complete = false;
        try {
            stream.write(start, content.duplicate());
            complete = true;
        } catch (IOException e) {
            throw explain(e);
        } finally {
            if (!complete) {
                // The receiver would take the next frame for the rest of this one.
                abort();
            }
            sendLock.unlock();
        }
    }

    /** Waits for the next frame. */
    public Frame receive(int maxContentBytes) throws IOException {
        ByteBuffer lengths = receiveFully(ByteBuffer.allocate(LENGTH_BYTES));
        int header = lengths.getInt();
        int content = lengths.getInt();
        if (header < 0 || header > MAX_HEADER_BYTES || content < 0 || content > maxContentBytes) {
            throw new ProtocolException("a frame has " + header + " bytes of header and " + content + " of content");
        }
        contentBytes.addAndGet(content);
        return new Frame(receiveFully(ByteBuffer.allocate(header)), content);
    }

    /** Fills the remaining bytes of the buffer with the content of a frame, and returns a view of them. */
    public ByteBuffer receiveFully(ByteBuffer target) throws IOException {
        try {
            stream.read(target.slice());
            return target.slice();
        } catch (IOException e) {
            throw explain(e);
        }
    }

    private IOException explain(IOException failure) {
        return expired ? new SocketTimeoutException("the other service has not answered in time") : failure;
    }

    /** Returns how much content the connection has carried in both directions. */
    public long contentBytes() {
        return contentBytes.get();
    }

    /** Replaces the deadline. Returns false if the connection has ended already. */
    public synchronized boolean expireAfter(Duration time) {
        deadline = System.nanoTime() + time.toNanos();
        if (deadline - timerWakesAt < 0) {
            LockSupport.unpark(timer);
        }
        return !expired && channel.isOpen();
    }

    private void abortAtDeadline() {
        for (long left = nanosToSleep(); left > 0 && channel.isOpen(); left = nanosToSleep()) {
            LockSupport.parkNanos(this, left);
        }
        abort();
    }

    private synchronized long nanosToSleep() {
        long now = System.nanoTime();
        long left = Math.min(deadline - now, MAX_TIMER_NANOS);
        timerWakesAt = now + left;
        expired = left <= 0 && channel.isOpen();
        return left;
    }

    /** Ends the connection, which makes all calls fail, including those that are blocked. */
    public void abort() {
        abort(channel);
        LockSupport.unpark(timer);
    }

    static void abort(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // Linux releases the descriptor even if the call reports an error.
        }
    }

    /** Ends the connection, and releases its buffers as soon as no thread sends any more. */
    @Override
    public void close() {
        abort();
        sendLock.lock();
        try {
            stream.release();
        } finally {
            sendLock.unlock();
        }
    }
}
