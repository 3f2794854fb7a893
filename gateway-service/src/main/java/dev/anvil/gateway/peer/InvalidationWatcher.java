package dev.anvil.gateway.peer;

import dev.anvil.gateway.backend.cache.InvalidationListener;
import dev.anvil.metadata.v1.Invalidation;
import dev.anvil.metadata.v1.InvalidationsGrpc;
import dev.anvil.metadata.v1.InvalidationsGrpc.InvalidationsStub;
import dev.anvil.metadata.v1.WatchInvalidationsRequest;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.background.BackgroundTask;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Invalidates the caches when the global catalogue changes. After an interruption of the stream everything may
 * have changed.
 */
@Component
final class InvalidationWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidationWatcher.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final InvalidationsStub stub;
    private final List<InvalidationListener> listeners;

    InvalidationWatcher(Channel channel, List<InvalidationListener> listeners) {
        this.stub = InvalidationsGrpc.newStub(channel);
        this.listeners = List.copyOf(listeners);
    }

    /** Returns when the stream has ended, with the delay until it should be opened again. */
    Duration watch() throws InterruptedException {
        InvalidationObserver observer = new InvalidationObserver();
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            context.run(() -> stub.watchInvalidations(WatchInvalidationsRequest.getDefaultInstance(), observer));
            observer.ended.await();
            observer.error.ifPresent(BackgroundTask::noteFailure);
            return RETRY_DELAY;
        } finally {
            // Changes are no longer received from here on.
            listeners.forEach(InvalidationListener::everythingChanged);
        }
    }

    private final class InvalidationObserver implements StreamObserver<Invalidation> {
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile Optional<Throwable> error = Optional.empty();

        @Override
        public void onNext(Invalidation change) {
            switch (change.getSubjectCase()) {
                case BUCKET_NAME -> bucketChanged(change.getBucketName());
                case CLIENT_ID -> listeners.forEach(listener -> listener.credentialChanged(change.getClientId()));
                case ROLE_ID -> listeners.forEach(listener -> listener.roleChanged(change.getRoleId()));
                case TENANT_ID -> {
                    TenantId tenant = TenantId.parse(change.getTenantId());
                    listeners.forEach(listener -> listener.identitiesChanged(tenant));
                }
                // A kind of change that this version does not know may affect any entry.
                case EVERYTHING, SUBJECT_NOT_SET -> listeners.forEach(InvalidationListener::everythingChanged);
            }
        }

        private void bucketChanged(String name) {
            if (BucketName.isValid(name)) {
                BucketName bucket = new BucketName(name);
                listeners.forEach(listener -> listener.bucketChanged(bucket));
            }
        }

        @Override
        public void onError(Throwable failure) {
            LOG.info("Stream of invalidations interrupted: {}", failure.getMessage());
            error = Optional.of(failure);
            ended.countDown();
        }

        @Override
        public void onCompleted() {
            ended.countDown();
        }
    }

    @Bean
    BackgroundTask invalidationTask() {
        return new BackgroundTask("invalidations", this::watch).listening();
    }
}
