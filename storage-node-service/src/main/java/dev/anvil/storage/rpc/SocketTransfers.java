package dev.anvil.storage.rpc;

import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.socket.ClusterSocket;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.engine.DriveSettings;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.v1.Failed;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.SocketLimit;
import dev.anvil.storage.v1.SocketRequest;
import dev.anvil.storage.v1.SocketResponse;
import dev.anvil.storage.v1.SocketStatus;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Serves the transfers of one socket on its thread, by the protocol of {@code SocketRequest}. The work is that of the
 * gRPC calls: a {@link UnitCursor} reads, and a {@link WriteStream} writes. Only this thread uses the socket, so a
 * client that does not read cannot block the thread that syncs a drive.
 */
@SuppressWarnings("ThreadPriorityCheck") // No result depends on the yields, only the waiting time of other requests.
final class SocketTransfers {
    private static final int WINDOW = SocketLimit.SOCKET_LIMIT_WINDOW_UNITS_VALUE;

    /** A drive keeps the shard of a paused upload open for this long. */
    private static final Duration SILENCE_TIMEOUT = DriveSettings.DEFAULTS.openShardLimit();

    /** Clients give up earlier. */
    private static final Duration SEAL_TIMEOUT = Duration.ofMinutes(2);

    record Request(SocketRequest message, int contentBytes) {}

    private final ClusterSocket socket;
    private final LocalDrives drives;
    private final DirectBufferPool buffers;

    SocketTransfers(ClusterSocket socket, LocalDrives drives, DirectBufferPool buffers) {
        this.socket = socket;
        this.drives = drives;
        this.buffers = buffers;
    }

    /** Skips the permissions for a read that has failed meanwhile. */
    Request receiveFirstRequest() throws IOException {
        Request request = receive();
        while (request.message().hasMoreUnits()) {
            request = receive();
        }
        return request;
    }

    private Request receive() throws IOException {
        ClusterSocket.Frame frame = socket.receive(UnitData.MAX_BYTES);
        SocketRequest message = SocketRequest.parseFrom(frame.header());
        require(frame.contentBytes() == 0 || message.getWrite().hasUnit(), "content without a unit");
        return new Request(message, frame.contentBytes());
    }

    void serve(Request first) throws IOException {
        Urgency urgency = UrgencyHeader.parse(first.message().getUrgency());
        switch (first.message().getKindCase()) {
            case READ -> read(first.message().getRead(), urgency);
            case WRITE -> write(first, urgency);
            default -> require(false, "a transfer that is neither a read nor a write");
        }
    }

    private void read(ReadShardRequest request, Urgency urgency) throws IOException {
        try {
            UnitCursor units = new UnitCursor(drives, request, urgency, buffers);
            for (long permitted = WINDOW; units.hasNext(); permitted--) {
                var _ = socket.expireAfter(SILENCE_TIMEOUT);
                if (permitted == 0) {
                    permitted = receive().message().getMoreUnits();
                    require(permitted > 0, "another request during a read");
                }
                send(units.next());
                if (units.hasNext()) {
                    // A fast transfer rarely blocks, and would keep its carrier from small requests.
                    Thread.yield();
                }
            }
        } catch (RuntimeException e) {
            send(statusOf(e));
        }
    }

    private void send(UnitCursor.ReadUnit read) throws IOException {
        try (read) {
            socket.send(
                    SocketResponse.newBuilder().setUnit(read.header()).build().toByteArray(),
                    read.unit().buffer());
        }
    }

    private void write(Request first, Urgency urgency) throws IOException {
        Answer answer = new Answer();
        WriteStream stream = new WriteStream(drives, answer, urgency, false);
        try {
            boolean answered = false;
            Request request = first;
            for (int frames = 1; ; frames++) {
                var _ = socket.expireAfter(SILENCE_TIMEOUT);
                WriteFrame frame = request.message().getWrite();
                pass(first.message().getWrite(), frame, request.contentBytes(), stream);
                if (frame.hasSeal() || frame.hasAbort()) {
                    break;
                }
                if (!answered && answer.response.isDone()) {
                    answered = true;
                    send(answer.await());
                } else if (!answered && frames % (WINDOW / 2) == 0) {
                    send(SocketResponse.newBuilder().setMoreUnits(WINDOW / 2).build());
                }
                Thread.yield();
                request = receive();
                require(request.message().hasWrite(), "another request during a write");
            }
            if (!answered) {
                stream.onCompleted();
                send(answer.await());
            }
        } finally {
            // Drops the shard unless it was sealed.
            stream.onCompleted();
        }
    }

    private void pass(WriteFrame opening, WriteFrame frame, int contentBytes, WriteStream stream) throws IOException {
        try (DirectBufferPool.PooledBuffer buffer = buffers.newBuffer()) {
            ByteBuffer content = socket.receiveFully(buffer.take(contentBytes));
            stream.onNext(frame.toBuilder().setShardId(opening.getShardId()).build(), content);
        }
    }

    /** Keeps the first thing that the stream says. It ends without an answer only after an abort. */
    private static final class Answer implements StreamObserver<WriteAnswer> {
        private final CompletableFuture<SocketResponse> response = new CompletableFuture<>();

        @Override
        public void onNext(WriteAnswer answer) {
            response.complete(SocketResponse.newBuilder().setAnswer(answer).build());
        }

        @Override
        public void onError(Throwable failure) {
            response.complete(statusOf(failure));
        }

        @Override
        public void onCompleted() {
            onNext(WriteAnswer.newBuilder()
                    .setFailed(Failed.newBuilder().setMessage("the shard was dropped"))
                    .build());
        }

        SocketResponse await() throws IOException {
            try {
                return response.get(SEAL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                throw new IOException("the drive has not answered a seal", e);
            }
        }
    }

    private static SocketResponse statusOf(Throwable failure) {
        StatusException status = StorageFailureMapping.toStatus(failure);
        return SocketResponse.newBuilder()
                .setStatus(SocketStatus.newBuilder()
                        .setCode(status.getStatus().getCode().value())
                        .setDescription(
                                Objects.requireNonNullElse(status.getStatus().getDescription(), ""))
                        .setReason(Optional.ofNullable(status.getTrailers())
                                .flatMap(GrpcStatusConverter::reason)
                                .orElse("")))
                .build();
    }

    private void send(SocketResponse response) throws IOException {
        socket.send(response.toByteArray());
    }

    private static void require(boolean condition, String violation) throws ProtocolException {
        if (!condition) {
            throw new ProtocolException("the client has sent " + violation);
        }
    }
}
