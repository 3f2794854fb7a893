package dev.anvil.blob.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The long-lived stream that all shards for one drive share. It is connecting, then open, then closed.
 *
 * <p>A frame for a remote drive is passed to gRPC only when the call is ready. This limits the data that is queued for
 * the socket. In addition, a ready call copies the message before {@code sendMessage} returns, so callers can reuse the
 * array of a unit.
 *
 * <p>Within a process, the drive gets the message itself, so the unit is copied. A call within the process is ready
 * only while the drive is idle, so each small write would wait for the previous one. The stream therefore sends a few
 * frames without waiting.
 */
final class DriveWriteStream extends ClientCall.Listener<WriteAnswer> {
    /** The data that may be queued for the socket: enough to keep it busy while the next unit is prepared. */
    private static final int BUFFERED_BYTES = 1 << 20;

    /**
     * The responses that are requested from gRPC at a time. One request for all would end after
     * {@code Integer.MAX_VALUE} responses, which a long-lived stream can reach.
     */
    private static final int RESPONSE_BATCH = 1 << 20;

    /**
     * After a local drive was ready, frames are sent without waiting until they have this size. So its queue has at
     * most this size and one unit.
     */
    private static final int LOCAL_QUEUE_BYTES = 64 << 10;

    /** Smaller frames count with this size towards {@link #LOCAL_QUEUE_BYTES}, which limits their number. */
    private static final int MIN_FRAME_BYTES = 4 << 10;

    /** A local drive that is busy for longer may hang. Writers then wait, and choose another one after a timeout. */
    private static final long LOCAL_QUEUE_NANOS = Duration.ofMillis(100).toNanos();

    private static final int MAX_ANSWER_BYTES = 64 << 10;

    static final CallOptions OPTIONS =
            CallOptions.DEFAULT.withOnReadyThreshold(BUFFERED_BYTES).withMaxInboundMessageSize(MAX_ANSWER_BYTES);

    private final DriveId drive;
    private final Optional<CatalogueStamp> catalogue;
    private final DriveCircuitBreaker circuitBreaker;
    private final boolean local;
    private final LongSupplier nanoClock;
    private final Map<UUID, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();

    /** Held while a frame is sent, because a gRPC call accepts one message at a time. */
    private final ReentrantLock sendLock = new ReentrantLock();

    /** Held only briefly, because the event loop acquires it too. */
    private final ReentrantLock stateLock = new ReentrantLock();

    private final Condition stateChanged = stateLock.newCondition();

    private @Nullable ClientCall<WriteFrame, WriteAnswer> call;
    private boolean firstFrame = true;
    private boolean reached;
    private int responsesInBatch;

    /** What may still be sent before the call is ready again, and when it was last ready. Guarded by the state lock. */
    private int bytesWithoutWaiting;

    private long lastReadyNanos;

    /** Guarded by the state lock. */
    private CompletableFuture<Void> progress = CompletableFuture.completedFuture(null);

    /**
     * Set by a thread whose timeout expired while another one may be sending. gRPC would treat closing the call at that
     * moment as an error.
     */
    private volatile boolean abandoned;

    private volatile @Nullable ShardException closeReason;

    DriveWriteStream(
            DriveId drive,
            Optional<CatalogueStamp> catalogue,
            DriveCircuitBreaker circuitBreaker,
            boolean local,
            LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.local = local;
        this.drive = drive;
        this.catalogue = catalogue;
        this.circuitBreaker = circuitBreaker;
    }

    void start(ClientCall<WriteFrame, WriteAnswer> newCall) {
        call = newCall;
        newCall.start(this, new Metadata());
        // Responses are small, so a second batch is always requested in advance.
        newCall.request(2 * RESPONSE_BATCH);
    }

    /** Returns true as soon as the stream is abandoned, which is earlier than the notification by gRPC. */
    boolean isClosed() {
        return abandoned || closeReason != null;
    }

    /** The drive checks the catalogue only in the first frame, so a stream must not be used for another one. */
    void closeUnlessFor(Optional<CatalogueStamp> stamp) {
        if (!stamp.map(CatalogueStamp::catalogue).equals(catalogue.map(CatalogueStamp::catalogue)) && !isClosed()) {
            abandoned = true;
            call().cancel("the catalogue has changed", null);
        }
    }

    /**
     * Returns the future of a shard that is about to be sent. It completes with the response of the drive or with the
     * end of the stream.
     */
    CompletableFuture<Void> register(ShardId shard) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        pending.put(shard.value(), result);
        ShardException failure = closeReason;
        if (failure != null) {
            result.completeExceptionally(failure);
        }
        return result;
    }

    void unregister(ShardId shard) {
        pending.remove(shard.value());
    }

    /** Waits until a frame can be sent. */
    void awaitReady(Duration timeout, SilenceTimer silenceTimer) {
        reserve(0, timeout, silenceTimer);
    }

    private void reserve(int bytes, Duration timeout, SilenceTimer silenceTimer) {
        long deadline = System.nanoTime() + timeout.toNanos();
        stateLock.lock();
        try {
            while (true) {
                ShardException failure = closeReason;
                if (failure != null) {
                    throw new ShardException(failure.failure(), String.valueOf(failure.getMessage()), failure);
                }
                if (tryReserve(bytes)) {
                    return;
                }
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw abandon(timeout);
                }
                if (stateChanged.awaitNanos(Math.min(left, SilenceTimer.INTERVAL.toNanos())) <= 0) {
                    consultWithoutLock(silenceTimer);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        } finally {
            stateLock.unlock();
        }
    }

    private void consultWithoutLock(SilenceTimer silenceTimer) {
        stateLock.unlock();
        try {
            silenceTimer.waitedFor(progress());
        } finally {
            stateLock.lock();
        }
    }

    /** Returns a future that completes when the call is ready or closed. */
    private CompletableFuture<Void> progress() {
        stateLock.lock();
        try {
            if (isClosed() || call().isReady()) {
                return CompletableFuture.completedFuture(null);
            }
            if (progress.isDone()) {
                progress = new CompletableFuture<>();
            }
            return progress;
        } finally {
            stateLock.unlock();
        }
    }

    private boolean lockForSending(Duration timeout, SilenceTimer silenceTimer) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!sendLock.tryLock(SilenceTimer.INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            silenceTimer.waitedFor(progress());
        }
        return true;
    }

    private boolean tryReserve(int bytes) {
        if (call().isReady()) {
            bytesWithoutWaiting = local ? LOCAL_QUEUE_BYTES : 0;
            lastReadyNanos = nanoClock.getAsLong();
        } else if (bytesWithoutWaiting <= 0 || nanoClock.getAsLong() - lastReadyNanos > LOCAL_QUEUE_NANOS) {
            return false;
        }
        bytesWithoutWaiting -= bytes;
        return true;
    }

    /** Returns the content for a frame. The array may be reused when that frame has been sent. */
    ByteString content(byte[] array, int offset, int length) {
        return local
                ? ByteString.copyFrom(array, offset, length)
                : UnsafeByteOperations.unsafeWrap(array, offset, length);
    }

    /** Sends a frame when the drive can accept it. */
    void send(WriteFrame.Builder frame, Duration timeout, SilenceTimer silenceTimer) {
        boolean locked = false;
        try {
            locked = lockForSending(timeout, silenceTimer);
            if (!locked) {
                // Other shards make progress or will detect the problem, so the stream is not closed for all.
                throw new ShardException(
                        ShardFailure.DRIVE_BUSY,
                        "drive " + drive + " did not accept this shard within " + timeout.toMillis() + " ms");
            }
            int bytes = frame.getUnit().getData().size();
            reserve(Math.max(bytes, MIN_FRAME_BYTES), timeout, silenceTimer);
            if (firstFrame) {
                frame.setDriveId(drive.toString()).setCatalogue(StampProtoConverter.message(catalogue));
            }
            send(frame.build());
            firstFrame = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        } finally {
            if (locked) {
                sendLock.unlock();
            }
        }
    }

    private void send(WriteFrame frame) {
        try {
            call().sendMessage(frame);
        } catch (IllegalStateException e) {
            if (!abandoned) {
                throw e;
            }
            throw new ShardException(ShardFailure.UNREACHABLE, "the stream to drive " + drive + " was just closed", e);
        }
    }

    /**
     * Cancels the stream after a timeout. If one shard is blocked, all are, so the drive needs a new stream. The
     * failure is recorded at once instead of when gRPC closes the call. Otherwise the next write could start in between
     * with only some of the drives marked as failed.
     */
    private ShardException abandon(Duration timeout) {
        String message = "drive " + drive + " accepted no data for " + timeout.toMillis() + " ms";
        ShardException failure = new ShardException(ShardFailure.UNREACHABLE, message);
        if (!abandoned) {
            abandoned = true;
            circuitBreaker.onUnreachable(failure);
            call().cancel(message, null);
        }
        return failure;
    }

    @Override
    public void onReady() {
        if (!reached) {
            reached = true;
            circuitBreaker.onReached();
        }
        signal();
    }

    @Override
    public void onMessage(WriteAnswer response) {
        if (++responsesInBatch == RESPONSE_BATCH) {
            responsesInBatch = 0;
            call().request(RESPONSE_BATCH);
        }
        ByteBuffer id = response.getShardId().asReadOnlyByteBuffer();
        if (id.remaining() != 2 * Long.BYTES) {
            return;
        }
        CompletableFuture<Void> result = pending.remove(new UUID(id.getLong(), id.getLong()));
        if (result == null) {
            return;
        }
        if (response.hasSealed()) {
            result.complete(null);
        } else {
            ShardException failure = ShardExceptions.of(drive, response.getFailed());
            if (failure.failure() == ShardFailure.DRIVE_FAILED) {
                circuitBreaker.onWriteRefused();
            }
            result.completeExceptionally(failure);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        // The drive drops open shards even if the stream ends without an error.
        ShardException failure = ShardExceptions.of(drive, status, trailers);
        closeReason = failure;
        boolean connectionBroke = reached && status.getCode() == Status.Code.UNAVAILABLE;
        // A connection that breaks after it worked says nothing about the next one. If it were counted, a short network
        // failure would open the circuit breakers of all drives at once, and nodes that return after a moment would not
        // be used for seconds.
        if (!abandoned && !status.isOk() && !connectionBroke) {
            circuitBreaker.onUnreachable(failure);
        } else if (!abandoned && !reached) {
            circuitBreaker.onReached();
        }
        pending.values().forEach(result -> result.completeExceptionally(failure));
        pending.clear();
        signal();
    }

    private void signal() {
        stateLock.lock();
        try {
            progress.complete(null);
            stateChanged.signalAll();
        } finally {
            stateLock.unlock();
        }
    }

    private ClientCall<WriteFrame, WriteAnswer> call() {
        return Objects.requireNonNull(call, "the stream was not started");
    }
}
