package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.ConnectionCost;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request and its response, with blocking methods for the virtual thread that serves it.
 *
 * <p>Only the event loop of the connection touches the socket. The body reaches the request through a {@link
 * BodyQueue}, and the response leaves in one of two ways:
 *
 * <ul>
 *   <li>A short one is given to {@link #respond} as a whole. The event loop sends it after the thread has ended, so
 *       the request never waits for its client.
 *   <li>A long one starts with {@link #begin}. Its buffers are lent to the event loop ({@link Loan}), many at a time,
 *       because each loan costs a change of thread.
 * </ul>
 *
 * <p>The subclasses contain what differs between HTTP/1.1 and HTTP/2. Their methods run on the event loop, unless they
 * say otherwise.
 */
public abstract sealed class Exchange permits Http1Exchange, Http2Exchange {
    /**
     * After {@link #awaitDrained}, a connection with {@linkplain #limitBuffers limited buffers} accepts this many
     * bytes, which is more than a unit.
     */
    public static final int REFILL_BYTES = 320 << 10;

    /** The memory of the thread and the objects of a request. {@code CrowdsIT} compares it with the heap. */
    static final long THREAD_BYTES = 48 << 10;

    /** The memory of a request whose thread has not begun, or has ended. */
    private static final int OBJECT_BYTES = 8 << 10;

    /** The size of the copies that wait for a limited client. */
    static final int LIMITED_SLICE_BYTES = 16 << 10;

    /**
     * Linux reports a socket as writable only when a third of its buffer is free, which takes a healthy client many
     * seconds. A write succeeds earlier, and shows that the client reads.
     */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    /**
     * The two ends of a connection.
     *
     * @param address of the client, or of its proxy
     * @param serverPort the port of this gateway to which the client has connected
     * @param secure whether the port requires TLS from other machines
     */
    public record Peer(String address, int serverPort, boolean secure) {
        static Peer of(Channel channel, boolean secure) {
            return new Peer(
                    ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress(),
                    ((InetSocketAddress) channel.localAddress()).getPort(),
                    secure);
        }
    }

    record WholeResponse(ResponseHead head, List<byte[]> body) {}

    final HttpServer server;
    final BodyQueue body;
    final Loan loan = new Loan();

    private final EventLoop loop;
    private final Peer peer;
    private final RequestHead request;
    private final long headBytes;

    private volatile boolean limited;
    private volatile boolean aborted;
    private boolean readStarted;
    private long receivedBytes;
    private long waitedNanos;
    private @Nullable WholeResponse whole;
    private @Nullable ResponseHead begun;
    private boolean headSent;
    private long sentBytes;
    private boolean ended;

    /** Used by the event loop. */
    private boolean wakeUpScheduled;

    private RequestThreads.@Nullable Queued queued;
    private @Nullable Runnable endListener;
    private boolean inputEnded;

    Exchange(HttpServer server, EventLoop loop, Peer peer, RequestHead request, boolean bodyFollows) {
        this.server = server;
        this.loop = loop;
        this.peer = peer;
        this.request = request;
        this.headBytes = RequestHead.memoryOf(request.bytes(), request.fields().size());
        this.body = new BodyQueue(server.memory(), !bodyFollows);
    }

    public final RequestHead request() {
        return request;
    }

    public final Peer peer() {
        return peer;
    }

    /** Returns what the request keeps while it waits. */
    public final ConnectionCost cost() {
        return new ConnectionCost(THREAD_BYTES + headBytes + windowBytes(), 1);
    }

    /** Starts the thread of the request, or refuses it if the memory is full. */
    final void start() {
        ClientMemory memory = server.memory();
        if (memory.freeBytes() < headBytes) {
            refuse(new S3ErrorException(S3ErrorCode.SLOW_DOWN));
            return;
        }
        memory.charge(headBytes);
        countWaiting(headBytes + OBJECT_BYTES);
        queued = server.threads().start(() -> server.handler().networkOf(this), () -> {
            countWaiting(-headBytes - OBJECT_BYTES);
            run(memory);
        });
    }

    /** Called by the event loop when the connection or stream has closed. Drops a request that has not begun. */
    final void disconnected() {
        loan.fail(ClientDisconnectedException::new);
        inputEnded();
        if (queued != null && queued.withdraw()) {
            countWaiting(-headBytes - OBJECT_BYTES);
            server.memory().release(headBytes);
            body.fail(ClientDisconnectedException::new);
        }
    }

    /**
     * Fails the response and calls the listener when the client has closed its side of the connection. This is meant
     * for endless responses, which would otherwise have to write twice to notice that the client has gone. All other
     * responses continue, because a client that has closed its side may still read.
     */
    public final void endWithClient(Runnable listener) {
        onLoop(() -> {
            endListener = listener;
            if (inputEnded) {
                inputEnded();
            }
        });
    }

    /** Called by the event loop when the client will send nothing more. */
    final void inputEnded() {
        inputEnded = true;
        if (endListener != null) {
            loan.fail(ClientDisconnectedException::new);
            endListener.run();
        }
    }

    /**
     * Serves the request on its virtual thread. The memory of that thread is charged only now, because it has no stack
     * while it waits for a processor during a burst of requests.
     */
    private void run(ClientMemory memory) {
        long window = windowBytes();
        boolean fits = memory.freeBytes() >= THREAD_BYTES + window;
        memory.charge(THREAD_BYTES);
        if (window > 0) {
            body.reserve(window);
        }
        try {
            if (fits) {
                server.handler().handle(this);
            } else {
                server.handler().refuse(this, new S3ErrorException(S3ErrorCode.SLOW_DOWN));
            }
        } catch (RuntimeException | Error e) {
            LOG.error("A request has ended without a response: {} {}", request.method(), request.path(), e);
        } finally {
            memory.release(THREAD_BYTES + headBytes);
            finish();
        }
    }

    final void refuse(S3ErrorException error) {
        server.handler().refuse(this, error);
        finish();
    }

    private void finish() {
        body.fail(ClientDisconnectedException::new);
        long bytes = headBytes + OBJECT_BYTES + (whole == null ? 0 : sentBytes);
        countWaiting(bytes);
        onLoop(() -> {
            countWaiting(-bytes);
            if (whole != null || ended) {
                complete(whole);
            } else {
                reset();
            }
        });
    }

    /** Passes bytes of the body to the request. The reader wakes up when the event loop has read its sockets. */
    final void received(ByteBuf data, boolean last) {
        body.add(data, last);
        if (!wakeUpScheduled) {
            wakeUpScheduled = true;
            loop.execute(() -> {
                wakeUpScheduled = false;
                body.wakeReader();
            });
        }
    }

    /** Returns 0 if no bytes of the body are waiting, and -1 at its end. The first call permits the client to send. */
    public final int read(byte[] bytes, int offset, int length) throws IOException {
        if (!readStarted) {
            readStarted = true;
            readAhead(true);
            if (request.expectsContinue() && begun == null) {
                onLoop(this::writeContinue);
            }
        }
        int count = body.read(bytes, offset, length);
        if (count > 0) {
            receivedBytes += count;
            consumed(count);
        }
        return count;
    }

    /** Sets whether the gateway receives a unit of the body in advance, or only a few kilobytes. */
    public final void readAhead(boolean unit) {
        body.setLimit(unit ? BodyQueue.LARGE_BYTES : BodyQueue.SMALL_BYTES);
    }

    /** Waits until {@link #read} has a result, for at most this time. */
    public final void awaitBody(long nanos, SlowTransferDetector transfer) throws IOException {
        var _ = waitForClient(nanos, transfer, () -> {
            body.await(nanos);
            return true;
        });
    }

    public final long receivedBytes() {
        return receivedBytes;
    }

    /** Returns how long the client may send or read nothing. */
    public final long silenceNanos() {
        return server.settings().timeout().toNanos();
    }

    /** Returns how long this exchange has waited for its client so far. */
    public final long waitedNanos() {
        return waitedNanos;
    }

    /** Sets the whole response. A later call replaces it. */
    public final void respond(ResponseHead head, List<byte[]> content) {
        if (begun != null) {
            throw new IllegalStateException("the response has begun already");
        }
        whole = new WholeResponse(head, request.isHead() || head.isWithoutContent() ? List.of() : content);
        sentBytes = 0;
        for (byte[] chunk : whole.body()) {
            sentBytes += chunk.length;
        }
    }

    /** Starts a response whose body follows. From now on, a failure can only be reported by {@link #abort}. */
    public final void begin(ResponseHead head, SlowTransferDetector transfer) {
        begun = head;
        whole = null;
        sentBytes = 0;
        transfer.responseStarted();
        transfer.setSocketBytes(socketBytes());
    }

    public final boolean hasBegun() {
        return begun != null;
    }

    /** Returns the number of bytes of the response's body that have left, or that will leave without waiting. */
    public final long sentBytes() {
        return sentBytes;
    }

    /** Sends all bytes, unless the client is silent or too slow. */
    public final void send(ByteBuffer[] bytes, SlowTransferDetector transfer) throws IOException {
        long length = requireWithinLength(bytes);
        sendAll(length == 0 ? bytes : frame(bytes, length), transfer);
        sentBytes += length;
    }

    private void sendAll(ByteBuffer[] bytes, SlowTransferDetector transfer) throws IOException {
        long remaining = Loan.remainingIn(bytes);
        long progressNanos = waitedNanos;
        while (!lend(bytes, PROBE_INTERVAL.toNanos(), transfer)) {
            if (Loan.remainingIn(bytes) < remaining) {
                remaining = Loan.remainingIn(bytes);
                progressNanos = waitedNanos;
            }
            if (waitedNanos - progressNanos > silenceNanos() || transfer.isTooSlow()) {
                throw new SocketTimeoutException("the client reads the response too slowly");
            }
        }
    }

    /**
     * Sends what the client accepts within this time, of a response with a known length.
     *
     * @return whether all bytes have left; otherwise the positions of the buffers tell how many
     */
    public final boolean trySend(ByteBuffer[] bytes, long timeoutNanos, SlowTransferDetector transfer)
            throws IOException {
        long length = requireWithinLength(bytes);
        try {
            return lend(bytes, timeoutNanos, transfer);
        } finally {
            sentBytes += length - Loan.remainingIn(bytes);
        }
    }

    /** Bytes beyond the announced length would be taken for the next response of the connection. */
    private long requireWithinLength(ByteBuffer[] bytes) {
        long length = Loan.remainingIn(bytes);
        long announced = Objects.requireNonNull(begun).length();
        if (announced != S3Response.UNKNOWN_LENGTH && sentBytes + length > announced) {
            throw new IllegalStateException("the response has more than its " + announced + " bytes");
        }
        return length;
    }

    private boolean lend(ByteBuffer[] bytes, long timeoutNanos, SlowTransferDetector transfer) throws IOException {
        ResponseHead head = headSent ? null : begun;
        headSent = true;
        long length = Loan.remainingIn(bytes);
        loan.lend(bytes);
        try {
            onLoop(() -> {
                attempt(head);
                loan.attempted();
            });
            return loan.awaitAttempt() || waitForClient(timeoutNanos, transfer, () -> loan.awaitSent(timeoutNanos));
        } catch (InterruptedException _) {
            throw interrupted();
        } finally {
            loan.takeBack();
            transfer.addBytes(length - Loan.remainingIn(bytes));
        }
    }

    /** Waits until the client has read most of what was sent. Returns false after the timeout. */
    public final boolean awaitDrained(Duration timeout, SlowTransferDetector transfer) throws IOException {
        loan.lend(Loan.NOTHING);
        onLoop(this::reportWhenDrained);
        return waitForClient(timeout.toNanos(), transfer, () -> loan.awaitSent(timeout.toNanos()));
    }

    /** Waits for this time whatever the socket reports, unless the connection ends or the transfer is aborted. */
    public final void pause(Duration time, SlowTransferDetector transfer) throws IOException {
        long end = System.nanoTime() + time.toNanos();
        var _ = waitForClient(time.toNanos(), transfer, () -> {
            do {
                loan.lend(Loan.NOTHING);
            } while (loan.awaitSent(end - System.nanoTime()) && !loan.isComplete() && end - System.nanoTime() > 0);
            return true;
        });
    }

    private interface Wait {
        boolean run() throws IOException, InterruptedException;
    }

    private boolean waitForClient(long nanos, SlowTransferDetector transfer, Wait wait) throws IOException {
        long start = System.nanoTime();
        transfer.startWait();
        transfer.limitWait(nanos);
        try {
            return wait.run();
        } catch (InterruptedException _) {
            throw interrupted();
        } finally {
            transfer.endWait(0);
            transfer.limitWait(Long.MAX_VALUE);
            waitedNanos += Math.min(nanos, System.nanoTime() - start);
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while waiting for a client");
    }

    /** Keeps the operating system from buffering megabytes for this client. The limit cannot be lifted again. */
    public final void limitBuffers(SlowTransferDetector transfer) {
        if (!limited) {
            limited = true;
            transfer.setSocketBytes(socketBytes());
        }
    }

    public boolean isLimited() {
        return limited;
    }

    /** Ends a response that has begun. */
    public final void end(SlowTransferDetector transfer) throws IOException {
        long announced = Objects.requireNonNull(begun).length();
        if (announced != S3Response.UNKNOWN_LENGTH && sentBytes != announced) {
            throw new IllegalStateException("the response has " + sentBytes + " of its " + announced + " bytes");
        }
        ByteBuffer[] last = frame(Loan.NOTHING, 0);
        if (last.length > 0 || !headSent) {
            sendAll(last, transfer);
        }
        ended = true;
    }

    /**
     * Makes a request that waits for its body fail, so that it can still send an error. Any thread may call it.
     *
     * @param responding whether to end the response as well, in a way that the client notices
     */
    public final void abort(boolean responding) {
        aborted = true;
        body.fail(() -> new SocketTimeoutException("the transfer was aborted"));
        if (responding) {
            loan.fail(() -> new SocketTimeoutException("the transfer was aborted"));
            onLoop(this::reset);
        }
    }

    final boolean isAborted() {
        return aborted;
    }

    final @Nullable ResponseHead begun() {
        return begun;
    }

    final void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException _) {
            // The gateway has stopped, and has closed the connection.
            loan.fail(ClientDisconnectedException::new);
        }
    }

    /** Returns the memory that can wait for the client beside the loan. Any thread may call it. */
    public abstract int unsentBytes();

    /** Counts the memory of an exchange while it waits for a processor or its event loop. Any thread may call it. */
    abstract void countWaiting(long bytes);

    /** Returns how much of the body the client may send before the request reads it. Any thread may call it. */
    abstract long windowBytes();

    /** Returns how much can be on its way to the client. Runs on the thread of the request. */
    abstract long socketBytes();

    /** Adds the framing to a part of the body, or to its end if the length is 0. Runs on the thread of the request. */
    abstract ByteBuffer[] frame(ByteBuffer[] bytes, long length);

    /** Lets the client send more. Runs on the thread of the request. */
    abstract void consumed(int bytes);

    abstract void writeContinue();

    /** Writes the head if there is one, and then the loan as far as the client accepts it. */
    abstract void attempt(@Nullable ResponseHead head);

    /** Calls {@link Loan#drained} when the client has room for {@link #REFILL_BYTES}, or for as much as it ever has. */
    abstract void reportWhenDrained();

    /** @param response null if the response has been sent in parts */
    abstract void complete(@Nullable WholeResponse response);

    /** Closes the connection or the stream in the middle of the exchange. */
    abstract void reset();
}
