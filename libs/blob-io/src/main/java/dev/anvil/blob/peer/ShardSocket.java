package dev.anvil.blob.peer;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.socket.ClusterSocket;
import dev.anvil.storage.v1.SocketRequest;
import dev.anvil.storage.v1.SocketResponse;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a storage node that carries one transfer at a time, by the protocol of {@code SocketRequest}. Its
 * thread receives all responses, and so also notices at once if the node closes it while it is idle.
 */
final class ShardSocket {
    /** The owner of a transfer has shorter timeouts. A paused upload can keep a shard open for this long. */
    static final Duration TRANSFER_TIMEOUT = Duration.ofHours(1);

    /** Shorter than the time after which the node closes an idle socket. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** With one more shard, a key of AES-GCM stays far below the limit of RFC 8446, and is never updated. */
    private static final long MAX_CONTENT_BYTES = 32L << 30;

    interface Transfer {
        /** Called on the thread of the socket. It must read the content. */
        void onResponse(SocketResponse response, int contentBytes) throws IOException;

        /** Called last, if the connection ends before the transfer has called {@link ShardSocket#finish}. */
        void onBroken(IOException cause);
    }

    interface Pool {
        void onFinished(ShardSocket socket);

        /** The node has not answered a transfer in time, which may be the fault of the way to it. */
        void onSilent();
    }

    private final ClusterSocket socket;
    private final Supplier<String> proof;
    private final Pool pool;

    /** Guarded by this, like the next fields. */
    private @Nullable Transfer transfer;

    private @Nullable IOException failure;
    private boolean aborted;
    private boolean broken;

    ShardSocket(ClusterSocket socket, Supplier<String> proof, Pool pool) {
        this.socket = socket;
        this.proof = proof;
        this.pool = pool;
    }

    /** Prepares the socket for its pool, and returns whether it can be used again. */
    boolean idle() {
        if (socket.contentBytes() > MAX_CONTENT_BYTES) {
            socket.abort();
        }
        return socket.expireAfter(IDLE_TIMEOUT);
    }

    /** Returns false if the idle socket has ended. */
    boolean reserve() {
        return socket.expireAfter(TRANSFER_TIMEOUT);
    }

    /** Assigns the socket, and returns the first request of the transfer without its operation. */
    SocketRequest.Builder begin(Transfer next, Urgency urgency) {
        IOException ended;
        synchronized (this) {
            ended = failure;
            transfer = ended == null ? next : null;
        }
        if (ended != null) {
            next.onBroken(ended);
        }
        return SocketRequest.newBuilder().setProof(proof.get()).setUrgency(urgency.name());
    }

    /** A failure ends the connection, which the transfer learns from {@link Transfer#onBroken}. */
    void send(SocketRequest request, ByteBuffer content) {
        try {
            socket.send(request.toByteArray(), content);
        } catch (IOException e) {
            synchronized (this) {
                failure = failure == null ? e : failure;
            }
        }
    }

    void send(SocketRequest request) {
        send(request, ByteBuffer.allocate(0));
    }

    void receiveContent(ByteBuffer target) throws IOException {
        var _ = socket.receiveFully(target);
    }

    /** Ends the connection after this time, or at once for zero, unless the transfer has finished by then. */
    synchronized void limit(Transfer owner, Duration time) {
        if (transfer != owner) {
            return;
        }
        if (time.isZero()) {
            abort();
        } else {
            var _ = socket.expireAfter(time);
        }
    }

    /** Returns the socket to its pool. Both ends have sent all that belongs to the transfer. */
    void finish(Transfer owner) {
        synchronized (this) {
            if (transfer != owner) {
                return;
            }
            transfer = null;
        }
        pool.onFinished(this);
    }

    void reportSilence() {
        pool.onSilent();
    }

    synchronized void abort() {
        aborted = true;
        socket.abort();
    }

    /** Returns the cause if the connection has ended during a transfer that did not want it to. */
    synchronized Optional<IOException> breakage() {
        return broken ? Optional.ofNullable(failure) : Optional.empty();
    }

    void receiveUntilClosed() {
        IOException cause = new IOException("the thread of the connection has failed");
        try (socket) {
            while (true) {
                ClusterSocket.Frame frame = socket.receive(BlobLayout.MAX_UNIT_BYTES);
                SocketResponse response = SocketResponse.parseFrom(frame.header());
                if (frame.contentBytes() > 0 && !response.hasUnit()) {
                    throw new ProtocolException("the node has sent content without a unit");
                }
                current().onResponse(response, frame.contentBytes());
            }
        } catch (IOException e) {
            cause = e;
        } finally {
            onEnded(cause);
        }
    }

    private synchronized Transfer current() throws ProtocolException {
        if (transfer == null) {
            throw new ProtocolException("the node has sent a response without a request");
        }
        return transfer;
    }

    private void onEnded(IOException cause) {
        Transfer last;
        IOException first;
        synchronized (this) {
            first = failure == null ? cause : failure;
            failure = first;
            last = transfer;
            transfer = null;
            broken = last != null && !aborted;
        }
        if (last != null) {
            last.onBroken(first);
        }
    }
}
