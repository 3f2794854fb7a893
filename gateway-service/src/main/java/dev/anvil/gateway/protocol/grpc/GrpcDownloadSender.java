package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.ByteString;
import dev.anvil.api.v1.GetObjectResponse;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.runtime.request.RequestIdContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A download, sent by a thread of its own that waits while the client cannot receive more. A slow client therefore
 * costs a parked thread instead of buffered chunks.
 */
final class GrpcDownloadSender {
    /** Sends the metadata and then the bytes. Runs in the context of the call. */
    interface Download {
        void run() throws IOException;
    }

    /** With the unsent bytes, it fits into the account of unread responses once for every permit. */
    private static final int MAX_CHUNK_BYTES = 128 << 10;

    private static final int MAX_UNSENT_BYTES = 128 << 10;
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);

    private final ServerCallStreamObserver<GetObjectResponse> call;
    private final Admission admission;
    private final SlowTransferDetector transfer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    GrpcDownloadSender(ServerCallStreamObserver<GetObjectResponse> call, Admission admission) {
        this.call = call;
        this.admission = admission;
        this.transfer = admission.transfer(_ -> signal());
        call.setOnReadyThreshold(MAX_UNSENT_BYTES);
        call.setOnReadyHandler(this::signal);
        call.setOnCancelHandler(this::signal);
    }

    void start(Download download) {
        ApiCaller caller = ApiCaller.current();
        Runnable work = () -> {
            try {
                get(caller, download);
                call.onCompleted();
            } catch (Throwable e) {
                boolean clientLeft = e instanceof IOException && call.isCancelled();
                call.onError(clientLeft ? Status.CANCELLED.asException() : GrpcResponses.toStatus(e));
            }
        };
        Thread.ofVirtual().name("download").start(Context.current().wrap(RequestIdContext.propagate(work)));
    }

    private void get(ApiCaller caller, Download download) throws IOException {
        try (Admission.Permit _ =
                admission.enter(ClientIdentity.of(caller.user().id()), Demand.REQUEST, transfer)) {
            download.run();
        }
    }

    void info(ObjectInfo info) throws IOException {
        send(GetObjectResponse.newBuilder().setMetadata(info).build());
    }

    OutputStream bytes() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int position = 0; position < length; position += MAX_CHUNK_BYTES) {
                    // The array is reused after this call, so it must be copied.
                    ByteString chunk =
                            ByteString.copyFrom(bytes, offset + position, Math.min(MAX_CHUNK_BYTES, length - position));
                    send(GetObjectResponse.newBuilder().setChunk(chunk).build());
                }
            }
        };
    }

    private void send(GetObjectResponse message) throws IOException {
        transfer.startWait();
        try {
            awaitReady();
        } finally {
            transfer.endWait(message.getSerializedSize());
        }
        if (transfer.isTooSlow()) {
            throw new IOException("the client reads the object too slowly");
        }
        call.onNext(message);
    }

    private void awaitReady() throws IOException {
        long remainingNanos = READ_TIMEOUT.toNanos();
        lock.lock();
        try {
            while (!call.isReady() && !call.isCancelled() && !transfer.isEvicted()) {
                remainingNanos = changed.awaitNanos(remainingNanos);
                if (remainingNanos <= 0) {
                    throw new IOException("the client has read no data for " + READ_TIMEOUT);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the client to read a download");
        } finally {
            lock.unlock();
        }
        if (call.isCancelled()) {
            throw new IOException("the client cancelled the call");
        }
        if (transfer.isEvicted()) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
    }

    private void signal() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
