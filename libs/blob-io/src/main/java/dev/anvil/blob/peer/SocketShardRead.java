package dev.anvil.blob.peer;

import dev.anvil.blob.BufferPool;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.Urgency;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SocketLimit;
import dev.anvil.storage.v1.SocketRequest;
import dev.anvil.storage.v1.SocketResponse;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads units over a socket. Those that the reader has not requested yet wait in the buffers of the system. If the
 * socket breaks or is silent, gRPC reads the rest, and so decides whether the drive is to blame.
 */
final class SocketShardRead implements ShardRead, ShardSocket.Transfer {
    private static final int WINDOW = SocketLimit.SOCKET_LIMIT_WINDOW_UNITS_VALUE;

    private final ShardSocket socket;
    private final ShardUnitRange range;
    private final Listener listener;
    private final BufferPool buffers;
    private final Duration silenceTimeout;
    private final Function<ShardUnitRange, ShardRead> byGrpc;
    private final Semaphore wanted = new Semaphore(0);

    /** How many units of the range the node may send. */
    private volatile int permitted;

    private volatile boolean cancelled;
    private int received;

    /** Guarded by this, like the next field. */
    private long requested;

    private @Nullable ShardRead rest;

    SocketShardRead(
            ShardSocket socket,
            ShardUnitRange range,
            Listener listener,
            BufferPool buffers,
            Duration silenceTimeout,
            Function<ShardUnitRange, ShardRead> byGrpc) {
        this.socket = socket;
        this.range = range;
        this.listener = listener;
        this.buffers = buffers;
        this.silenceTimeout = silenceTimeout;
        this.byGrpc = byGrpc;
        this.permitted = Math.min(WINDOW, range.stripes());
    }

    void start(ReadShardRequest request, Urgency urgency) {
        SocketRequest first = socket.begin(this, urgency).setRead(request).build();
        socket.limit(this, silenceTimeout);
        socket.send(first);
    }

    @Override
    public synchronized void request(int units) {
        requested += units;
        if (rest == null) {
            wanted.release(units);
        } else {
            rest.request(units);
        }
    }

    /** Receives the last units if they are on their way already, which costs less than a new connection. */
    @Override
    public synchronized void cancel() {
        cancelled = true;
        if (rest != null) {
            rest.cancel();
        } else if (permitted < range.stripes()) {
            socket.limit(this, Duration.ZERO);
        }
        wanted.release();
    }

    @Override
    public void onResponse(SocketResponse response, int contentBytes) throws IOException {
        switch (response.getKindCase()) {
            case UNIT -> onUnit(response.getUnit(), contentBytes);
            case STATUS -> {
                socket.finish(this);
                fail(ShardExceptions.of(range.shard().drive(), response.getStatus()));
            }
            default -> throw new ProtocolException("the node has answered a read with " + response.getKindCase());
        }
    }

    private void onUnit(ShardUnit header, int length) throws IOException {
        if (!cancelled && !wanted.tryAcquire()) {
            socket.limit(this, ShardSocket.TRANSFER_TIMEOUT);
            wanted.acquireUninterruptibly();
        }
        socket.limit(this, silenceTimeout);
        PooledBytes bytes = buffers.acquireForSocket(length);
        try {
            socket.receiveContent(bytes.view());
        } catch (IOException e) {
            bytes.release();
            throw e;
        }
        Optional<ShardException> defect = ReceivedUnits.defect(header, bytes, range, range.firstStripe() + received);
        if (defect.isPresent()) {
            bytes.release();
            fail(defect.get());
            throw new ProtocolException(defect.get().getMessage());
        }
        advance();
        if (cancelled) {
            bytes.release();
        } else {
            listener.onUnit(new FetchedUnit(header.getStripe(), bytes));
        }
    }

    /** Runs before the reader gets the unit, so that its next read finds the socket in the pool. */
    private void advance() {
        received++;
        if (received == range.stripes()) {
            socket.finish(this);
        } else if (received % (WINDOW / 2) == 0 && permitted < range.stripes()) {
            permitted = Math.min(permitted + WINDOW / 2, range.stripes());
            socket.send(SocketRequest.newBuilder().setMoreUnits(WINDOW / 2).build());
        }
    }

    @Override
    public synchronized void onBroken(IOException cause) {
        if (cancelled) {
            return;
        }
        int left = range.stripes() - received;
        rest = byGrpc.apply(new ShardUnitRange(range.shard(), range.firstStripe() + received, left));
        if (requested > received) {
            rest.request((int) Math.min(left, requested - received));
        }
    }

    private void fail(ShardException failure) {
        if (!cancelled) {
            cancelled = true;
            listener.onFailure(failure);
        }
    }
}
