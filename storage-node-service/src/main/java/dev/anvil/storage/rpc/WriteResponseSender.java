package dev.anvil.storage.rpc;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.v1.Failed;
import dev.anvil.storage.v1.Sealed;
import dev.anvil.storage.v1.WriteAnswer;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Sends the messages of a response stream one at a time, from any thread. */
final class WriteResponseSender {
    /** Writers wait for their answers, so only one that does not read at all can have so many. */
    private static final int MAX_UNREAD = 10_000;

    private final StreamObserver<WriteAnswer> out;
    private int unread;
    private int pending;
    private boolean completing;
    private boolean closed;

    WriteResponseSender(StreamObserver<WriteAnswer> out) {
        this.out = out;
    }

    void sendWhenSealed(ShardId shard, CompletableFuture<Void> sealed) {
        synchronized (this) {
            pending++;
        }
        var _ = sealed.whenComplete((_, failure) -> {
            try {
                if (failure == null) {
                    send(WriteAnswer.newBuilder()
                            .setShardId(IdProtoConverter.bytes(shard))
                            .setSealed(Sealed.getDefaultInstance())
                            .build());
                } else {
                    sendFailure(shard, failureOf(failure));
                }
            } finally {
                // Otherwise a response that cannot be sent would keep the stream open, and the node from stopping.
                finishPending();
            }
        });
    }

    void sendFailure(ShardId shard, StorageFailure failure) {
        send(WriteAnswer.newBuilder()
                .setShardId(IdProtoConverter.bytes(shard))
                .setFailed(StorageFailureMapping.toMessage(failure))
                .build());
    }

    /**
     * Rejects a shard because the node is stopping. Omits the reason code, because neither the shard nor its drive has
     * a problem.
     */
    void sendRejection(ShardId shard) {
        send(WriteAnswer.newBuilder()
                .setShardId(IdProtoConverter.bytes(shard))
                .setFailed(Failed.newBuilder().setMessage("this node is stopping"))
                .build());
    }

    synchronized void fail(Throwable status) {
        if (!closed) {
            closed = true;
            out.onError(status);
        }
    }

    synchronized void abandon() {
        closed = true;
    }

    synchronized void completeAfterPendingResponses() {
        completing = true;
        completeIfDue();
    }

    private synchronized void send(WriteAnswer answer) {
        unread = out instanceof ServerCallStreamObserver<?> call && !call.isReady() ? unread + 1 : 0;
        if (unread > MAX_UNREAD) {
            fail(Status.RESOURCE_EXHAUSTED
                    .withDescription("the client does not read its answers")
                    .asException());
        } else if (!closed) {
            out.onNext(answer);
        }
    }

    private synchronized void finishPending() {
        pending--;
        completeIfDue();
    }

    private void completeIfDue() {
        if (completing && pending == 0 && !closed) {
            closed = true;
            out.onCompleted();
        }
    }

    private static StorageFailure failureOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof StorageFailure known) {
            return known;
        }
        throw new IllegalStateException("a seal failed unexpectedly", failure);
    }
}
