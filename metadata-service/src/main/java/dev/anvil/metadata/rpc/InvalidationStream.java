package dev.anvil.metadata.rpc;

import dev.anvil.metadata.invalidation.CacheInvalidation;
import dev.anvil.metadata.invalidation.InvalidationHub;
import dev.anvil.metadata.invalidation.InvalidationQueue;
import dev.anvil.metadata.v1.Invalidation;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The response stream of one watcher. It is written to when a change arrives and when the client is ready for more
 * data, by one thread at a time. Changes that the client cannot receive yet stay in its bounded
 * {@code InvalidationQueue}.
 */
final class InvalidationStream {
    private final ReentrantLock lock = new ReentrantLock();
    private final ServerCallStreamObserver<Invalidation> observer;
    private final InvalidationHub hub;
    private final ShutdownSignal shutdown;
    private final InvalidationQueue queue = new InvalidationQueue(this::send);
    private final Runnable onShutdown = this::closeForShutdown;
    private boolean closed;

    InvalidationStream(ServerCallStreamObserver<Invalidation> observer, InvalidationHub hub, ShutdownSignal shutdown) {
        this.observer = observer;
        this.hub = hub;
        this.shutdown = shutdown;
    }

    void open() {
        hub.subscribe(queue);
        observer.setOnCancelHandler(this::unsubscribe);
        observer.setOnReadyHandler(this::send);
        shutdown.addListener(onShutdown);
        if (shutdown.isShuttingDown()) {
            closeForShutdown();
        } else {
            send();
        }
    }

    private void send() {
        lock.lock();
        try {
            while (!closed && observer.isReady()) {
                Optional<CacheInvalidation> next = queue.next();
                if (next.isEmpty()) {
                    return;
                }
                observer.onNext(toProto(next.get()));
            }
        } catch (RuntimeException e) {
            closed = true;
            unsubscribe();
            endCall(e);
        } finally {
            lock.unlock();
        }
    }

    /** Otherwise the watcher would wait for changes on this call, and keep outdated credentials in its cache. */
    private void endCall(RuntimeException failure) {
        try {
            if (!observer.isCancelled()) {
                observer.onError(GrpcStatusConverter.toStatus(failure));
            }
        } catch (IllegalStateException _) {
            // The call had already ended. Other watchers are not affected.
            return;
        }
    }

    private void closeForShutdown() {
        unsubscribe();
        lock.lock();
        try {
            if (!closed) {
                closed = true;
                observer.onError(GrpcStatusConverter.toStatus(new ServiceFailure(
                        Kind.UNAVAILABLE, "UNAVAILABLE", "this replica is stopping: use another one")));
            }
        } finally {
            lock.unlock();
        }
    }

    private void unsubscribe() {
        hub.unsubscribe(queue);
        shutdown.removeListener(onShutdown);
    }

    private static Invalidation toProto(CacheInvalidation invalidation) {
        return switch (invalidation.kind()) {
            case BUCKET ->
                Invalidation.newBuilder().setBucketName(invalidation.subject()).build();
            case CREDENTIAL ->
                Invalidation.newBuilder().setClientId(invalidation.subject()).build();
            case ROLE ->
                Invalidation.newBuilder().setRoleId(invalidation.subject()).build();
            case IDENTITIES ->
                Invalidation.newBuilder().setTenantId(invalidation.subject()).build();
            case EVERYTHING -> Invalidation.newBuilder().setEverything(true).build();
        };
    }
}
