package dev.anvil.postgres.member.rpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.anvil.failover.v1.TunnelMessage;
import dev.anvil.postgres.tunnel.Pipe;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Either end of a call of {@code Connect}, with blocking methods. It requests messages when it has passed others on, so
 * a slow reader slows down the writer.
 */
final class GrpcPipe implements Pipe, StreamObserver<TunnelMessage> {
    static final int PREFETCHED_MESSAGES = 8;

    /** Each request for messages wakes the event loop. */
    private static final int REQUESTED_AT_ONCE = PREFETCHED_MESSAGES / 2;

    private final CallStreamObserver<TunnelMessage> call;
    private final Runnable endCall;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readable = lock.newCondition();
    private final Condition writable = lock.newCondition();
    private final Deque<TunnelMessage> received = new ArrayDeque<>();
    private int passedOn;
    private boolean ended;
    private boolean closed;

    /** @param call without automatic requests */
    GrpcPipe(CallStreamObserver<TunnelMessage> call, Runnable endCall) {
        this.call = call;
        this.endCall = endCall;
        call.setOnReadyHandler(() -> locked(writable::signalAll));
    }

    /** Returns an empty message at the end. */
    TunnelMessage next() {
        lock.lock();
        try {
            while (received.isEmpty() && !ended) {
                readable.awaitUninterruptibly();
            }
            if (!ended && ++passedOn == REQUESTED_AT_ONCE) {
                passedOn = 0;
                call.request(REQUESTED_AT_ONCE);
            }
            return received.isEmpty() || closed ? TunnelMessage.getDefaultInstance() : received.remove();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public byte[] read() {
        return next().getData().toByteArray();
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        lock.lock();
        try {
            while (!ended && !call.isReady()) {
                writable.awaitUninterruptibly();
            }
            if (ended) {
                throw new IOException("the call has ended");
            }
            call.onNext(TunnelMessage.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(bytes))
                    .build());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onNext(TunnelMessage message) {
        locked(() -> {
            received.add(message);
            readable.signalAll();
        });
    }

    /** PostgreSQL and its clients treat every unexpected end alike. */
    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        locked(() -> {
            ended = true;
            readable.signalAll();
            writable.signalAll();
        });
    }

    @Override
    public void close() {
        locked(() -> {
            if (!closed) {
                closed = true;
                onCompleted();
                endCall.run();
            }
        });
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
