package dev.anvil.blob.peer;

import dev.anvil.blob.BufferPool;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.DriveId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.background.SingleConsumerQueue;
import dev.anvil.storage.v1.Abort;
import dev.anvil.storage.v1.Seal;
import dev.anvil.storage.v1.SocketLimit;
import dev.anvil.storage.v1.SocketRequest;
import dev.anvil.storage.v1.SocketResponse;
import dev.anvil.storage.v1.Unit;
import dev.anvil.storage.v1.WriteFrame;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes one shard over a socket. The caller copies a unit, and a virtual thread encrypts and sends the copy. So the
 * shards of a stripe leave side by side, and the caller can give up on a drive without being blocked in a system call.
 *
 * <p>The socket returns to its pool when the last frame has left and the one answer has arrived, in either order.
 */
final class SocketShardWriter implements ShardWriter, ShardSocket.Transfer {
    /** Until then a hanging drive owes an answer, which keeps other writes away from it. */
    private static final Duration ABANDONED_TIMEOUT = Duration.ofMinutes(1);

    private static final PooledBytes NO_UNIT = PooledBytes.unpooled(new byte[0]);
    private static final Executor SENDERS = Thread::startVirtualThread;

    private final ShardSocket socket;
    private final DriveId drive;
    private final BufferPool buffers;
    private final Duration timeout;
    private final SilenceTimer silenceTimer;
    private final Consumer<ShardException> onFailure;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final Semaphore permitted = new Semaphore(SocketLimit.SOCKET_LIMIT_WINDOW_UNITS_VALUE);

    /** The last frame and the answer. */
    private final AtomicInteger outstanding = new AtomicInteger(2);

    /** Receives each frame that has left. Its timed waits cost less than those of a future. */
    private final SingleConsumerQueue<SocketRequest> departures = new SingleConsumerQueue<>();

    private int framesOnTheirWay;
    private SocketRequest.Builder next = SocketRequest.newBuilder();
    private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
    private int units;
    private long length;
    private boolean ended;
    private boolean silent;

    /** @param onFailure receives the failures that the drive reports */
    SocketShardWriter(
            ShardSocket socket,
            DriveId drive,
            BufferPool buffers,
            Duration timeout,
            SilenceTimer silenceTimer,
            Consumer<ShardException> onFailure) {
        this.socket = socket;
        this.drive = drive;
        this.buffers = buffers;
        this.timeout = timeout;
        this.silenceTimer = silenceTimer;
        this.onFailure = onFailure;
    }

    /** @param opening the fields that only the first frame has */
    void start(WriteFrame opening, Urgency urgency) {
        next = socket.begin(this, urgency).setWrite(opening);
    }

    @Override
    public void append(byte[] array, int offset, int count) {
        awaitSent();
        send(addUnit(array, offset, count));
    }

    @Override
    public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int count) {
        awaitSent();
        return seal(addUnit(array, offset, count));
    }

    @Override
    public CompletableFuture<Void> seal() {
        awaitSent();
        return seal(NO_UNIT);
    }

    private CompletableFuture<Void> seal(PooledBytes lastUnit) {
        next.getWriteBuilder().setSeal(Seal.newBuilder().setUnits(units).setLength(length));
        ended = true;
        send(lastUnit);
        return result;
    }

    private PooledBytes addUnit(byte[] array, int offset, int count) {
        CRC32C crc = new CRC32C();
        crc.update(array, offset, count);
        next.getWriteBuilder().setUnit(Unit.newBuilder().setStripe(units++).setCrc32C((int) crc.getValue()));
        length += count;
        PooledBytes copy = buffers.acquireForSocket(count);
        copy.view().put(array, offset, count);
        return copy;
    }

    private void send(PooledBytes content) {
        SocketRequest request = next.build();
        boolean last = ended;
        next = SocketRequest.newBuilder();
        framesOnTheirWay++;
        sent = sent.thenRunAsync(() -> transmit(request, content, last), SENDERS);
    }

    private void transmit(SocketRequest request, PooledBytes content, boolean last) {
        try {
            if (request.getWrite().hasUnit()) {
                permitted.acquireUninterruptibly();
            }
            socket.send(request, content.view());
        } catch (RuntimeException | Error e) {
            socket.limit(this, Duration.ZERO);
            throw e;
        } finally {
            content.release();
            departures.add(request);
        }
        if (last) {
            countDown();
        }
    }

    /** Waits until the previous frame has left. */
    private void awaitSent() {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!isSentWithin(SilenceTimer.INTERVAL)) {
            silent = true;
            if (System.nanoTime() - deadline >= 0) {
                throw new ShardException(
                        ShardFailure.UNREACHABLE,
                        "drive " + drive + " accepted no data for " + timeout.toMillis() + " ms");
            }
            silenceTimer.waitedFor(sent);
        }
        silent = false;
        if (result.isCompletedExceptionally() && result.exceptionNow() instanceof ShardException failure) {
            throw failure;
        }
        socket.limit(this, ShardSocket.TRANSFER_TIMEOUT);
    }

    private boolean isSentWithin(Duration time) {
        try {
            if (framesOnTheirWay > 0 && departures.poll(time.toNanos()) != null) {
                framesOnTheirWay--;
            }
            return framesOnTheirWay == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        }
    }

    @Override
    public void abort() {
        socket.limit(this, ABANDONED_TIMEOUT);
        if (!result.isDone() && (ended || silent)) {
            socket.reportSilence();
        }
        if (!ended) {
            ended = true;
            next.getWriteBuilder().setAbort(Abort.getDefaultInstance());
            send(NO_UNIT);
        }
    }

    @Override
    public void onResponse(SocketResponse response, int contentBytes) throws IOException {
        if (result.isDone()) {
            throw new ProtocolException("the node has answered a write twice");
        }
        switch (response.getKindCase()) {
            case MORE_UNITS -> permitted.release(SocketLimit.SOCKET_LIMIT_WINDOW_UNITS_VALUE / 2);
            case STATUS -> onAnswer(ShardExceptions.of(drive, response.getStatus()));
            case ANSWER ->
                onAnswer(
                        response.getAnswer().hasSealed()
                                ? null
                                : ShardExceptions.of(drive, response.getAnswer().getFailed()));
            default -> throw new ProtocolException("the node has answered a write with " + response.getKindCase());
        }
    }

    /** The socket is returned first, so that the caller's next write finds it in the pool. */
    private void onAnswer(@Nullable ShardException failure) {
        countDown();
        if (failure != null) {
            onFailure.accept(failure);
        }
        complete(failure);
    }

    @Override
    public void onBroken(IOException cause) {
        complete(ShardExceptions.of(drive, cause));
    }

    private void complete(@Nullable ShardException failure) {
        if (failure == null) {
            result.complete(null);
        } else {
            result.completeExceptionally(failure);
        }
        // A unit may be waiting, and the caller may add one more before it sees the result.
        permitted.release(2);
    }

    private void countDown() {
        if (outstanding.decrementAndGet() == 0) {
            socket.finish(this);
        }
    }
}
