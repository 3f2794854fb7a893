package dev.anvil.blob.peer;

import dev.anvil.blob.ShardRead;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SmallReadLimit;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the reads of single small units of one drive over a shared stream, because a call of gRPC costs both ends more
 * than such a read.
 *
 * <p>The stream is only a shortcut, and never decides that a read has failed. No read waits for it: while it is closed
 * or full, {@link #tryRead} declines. If the node declines a read, or the stream ends or is silent, the read is
 * repeated as an ordinary call. That call then reports the failure, and tells the circuit breaker about the node.
 */
final class SmallReads {
    /** A node that lacks the method, or is stopping, is not asked more often. */
    private static final long REOPEN_NANOS = Duration.ofSeconds(1).toNanos();

    /** A stream that owes answers for this long is given up at the next read. */
    private static final long SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

    private static final CallOptions OPTIONS =
            CallOptions.DEFAULT.withMaxInboundMessageSize(SmallReadLimit.SMALL_READ_LIMIT_BYTES_VALUE + 1024);

    private final Channel channel;
    private final LongSupplier nanoClock;
    private final AtomicLong ids = new AtomicLong();

    /** Guarded by this, like the next field and the sending of messages. */
    private @Nullable Stream stream;

    private long openedNanos;

    SmallReads(Channel channel, LongSupplier nanoClock) {
        this.channel = channel;
        this.nanoClock = nanoClock;
        this.openedNanos = nanoClock.getAsLong() - REOPEN_NANOS;
    }

    /**
     * @param receiver gets the unit, which nobody has checked yet
     * @param ordinaryCall starts the same read as a call of its own
     */
    Optional<ShardRead> tryRead(
            ReadShardRequest request, Consumer<ShardUnit> receiver, Supplier<ShardRead> ordinaryCall) {
        long id = ids.incrementAndGet();
        Read read = new Read(receiver, ordinaryCall);
        Stream used;
        synchronized (this) {
            used = readyStream();
            if (used == null) {
                return Optional.empty();
            }
            if (used.unanswered.isEmpty()) {
                used.progressNanos = nanoClock.getAsLong();
            }
            used.unanswered.put(id, read);
            used.call.sendMessage(
                    SmallRead.newBuilder().setId(id).setRead(request).build());
        }
        if (used.closed) {
            used.repeat(id);
        }
        return Optional.of(read);
    }

    private @Nullable Stream readyStream() {
        if (stream != null && !stream.closed && stream.isSilent()) {
            stream.closed = true;
            stream.call.cancel("the node does not answer small reads", null);
        }
        if ((stream == null || stream.closed) && nanoClock.getAsLong() - openedNanos >= REOPEN_NANOS) {
            openedNanos = nanoClock.getAsLong();
            stream = open();
        }
        return stream != null && stream.isReady() ? stream : null;
    }

    /** gRPC would otherwise cancel the stream at the end of the call that opens it. */
    private Stream open() {
        Context previous = Context.ROOT.attach();
        try {
            Stream opened = new Stream(channel.newCall(ShardServiceGrpc.getReadSmallUnitsMethod(), OPTIONS));
            opened.call.start(opened, new Metadata());
            opened.call.request(SmallReadLimit.SMALL_READ_LIMIT_UNANSWERED_VALUE);
            return opened;
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    private final class Stream extends ClientCall.Listener<SmallReadAnswer> {
        private final ClientCall<SmallRead, SmallReadAnswer> call;

        /** A cancelled read stays here, so that a hanging disk fills the stream and gets no further reads from it. */
        private final Map<Long, Read> unanswered = new ConcurrentHashMap<>();

        private volatile long progressNanos;
        private volatile boolean accepted;
        private volatile boolean closed;

        Stream(ClientCall<SmallRead, SmallReadAnswer> call) {
            this.call = call;
        }

        boolean isReady() {
            return accepted
                    && !closed
                    && unanswered.size() < SmallReadLimit.SMALL_READ_LIMIT_UNANSWERED_VALUE
                    && call.isReady();
        }

        boolean isSilent() {
            return !unanswered.isEmpty() && nanoClock.getAsLong() - progressNanos > SILENCE_NANOS;
        }

        @Override
        public void onHeaders(Metadata headers) {
            accepted = true;
        }

        @Override
        public void onMessage(SmallReadAnswer answer) {
            progressNanos = nanoClock.getAsLong();
            call.request(1);
            if (!answer.hasUnit()) {
                repeat(answer.getId());
            } else if (unanswered.remove(answer.getId()) instanceof Read read && !read.cancelled) {
                read.receiver.accept(answer.getUnit());
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            closed = true;
            unanswered.keySet().forEach(this::repeat);
        }

        private void repeat(long id) {
            if (unanswered.remove(id) instanceof Read read) {
                read.repeat();
            }
        }
    }

    private static final class Read implements ShardRead {
        private final Consumer<ShardUnit> receiver;
        private final Supplier<ShardRead> ordinaryCall;
        private volatile boolean cancelled;

        /** Guarded by this. */
        private @Nullable ShardRead repetition;

        Read(Consumer<ShardUnit> receiver, Supplier<ShardRead> ordinaryCall) {
            this.receiver = receiver;
            this.ordinaryCall = ordinaryCall;
        }

        /** The only unit is sent without a request. */
        @Override
        public void request(int units) {}

        @Override
        public synchronized void cancel() {
            cancelled = true;
            if (repetition != null) {
                repetition.cancel();
            }
        }

        synchronized void repeat() {
            if (!cancelled) {
                repetition = ordinaryCall.get();
                repetition.request(1);
            }
        }
    }
}
