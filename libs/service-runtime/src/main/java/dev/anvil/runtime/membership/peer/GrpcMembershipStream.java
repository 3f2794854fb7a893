package dev.anvil.runtime.membership.peer;

import dev.anvil.membership.v1.Announcement;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipException;
import dev.anvil.runtime.membership.MembershipStream;
import dev.anvil.runtime.membership.NodeAnnouncement;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A stream with a channel of its own. A shared channel would apply its own growing backoff, but the pauses are decided
 * by the link.
 */
final class GrpcMembershipStream implements MembershipStream {
    private static final Duration DEREGISTRATION_TIMEOUT = Duration.ofSeconds(1);

    private final ManagedChannel channel;
    private final String processNodeId;
    private final String nodeName;
    private final Registration registration = new Registration();

    GrpcMembershipStream(ManagedChannel channel, String processNodeId, String nodeName) {
        this.channel = channel;
        this.processNodeId = processNodeId;
        this.nodeName = nodeName;
        MembershipServiceGrpc.newStub(channel).register(registration);
    }

    @Override
    public void announce(NodeAnnouncement self) {
        registration.requireOpen();
        registration.send(MembershipProtoConverter.announcement(self, processNodeId, nodeName));
    }

    @Override
    public Optional<ClusterView> await(Duration wait) throws InterruptedException {
        return registration.await(wait);
    }

    @Override
    public void close() {
        // The closing thread may have been interrupted in order to close, and the deregistration must still be sent.
        boolean interrupted = Thread.interrupted();
        try {
            registration.deregister();
            channel.shutdown();
            channel.awaitTermination(DEREGISTRATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            channel.shutdownNow();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Contains only the latest view and the latest announcement, so that a slow reader skips the others. */
    private static final class Registration
            implements ClientResponseObserver<Announcement, dev.anvil.admin.v1.ClusterView> {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();
        private final ViewAssembler assembler = new ViewAssembler();
        private @Nullable ClientCallStreamObserver<Announcement> call;
        private @Nullable Announcement unsent;
        private @Nullable ClusterView view;
        private @Nullable MembershipException end;

        @Override
        public void beforeStart(ClientCallStreamObserver<Announcement> started) {
            call = started;
            started.setOnReadyHandler(this::flush);
        }

        @Override
        public void onNext(dev.anvil.admin.v1.ClusterView message) {
            ClusterView converted = assembler.apply(message);
            signal(() -> view = converted);
        }

        @Override
        public void onError(Throwable failure) {
            signal(() -> end = lost(Status.fromThrowable(failure)));
        }

        @Override
        public void onCompleted() {
            signal(() -> end = MembershipException.broken("stream closed by the server"));
        }

        void send(Announcement announcement) {
            lock.lock();
            try {
                unsent = announcement;
                flush();
            } finally {
                lock.unlock();
            }
        }

        private void flush() {
            lock.lock();
            try {
                if (call != null && unsent != null && end == null && call.isReady()) {
                    call.onNext(unsent);
                    unsent = null;
                }
            } finally {
                lock.unlock();
            }
        }

        Optional<ClusterView> await(Duration wait) throws InterruptedException {
            long left = wait.toNanos();
            lock.lockInterruptibly();
            try {
                while (view == null && end == null && left > 0) {
                    left = changed.awaitNanos(left);
                }
                Optional<ClusterView> latest = Optional.ofNullable(view);
                view = null;
                if (latest.isEmpty()) {
                    requireOpen();
                }
                return latest;
            } finally {
                lock.unlock();
            }
        }

        void requireOpen() {
            lock.lock();
            try {
                if (end != null) {
                    throw end;
                }
            } finally {
                lock.unlock();
            }
        }

        void deregister() throws InterruptedException {
            lock.lockInterruptibly();
            try {
                if (end != null || call == null) {
                    return;
                }
                call.onCompleted();
                long left = DEREGISTRATION_TIMEOUT.toNanos();
                while (end == null && left > 0) {
                    left = changed.awaitNanos(left);
                }
            } finally {
                lock.unlock();
            }
        }

        private void signal(Runnable change) {
            lock.lock();
            try {
                change.run();
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }

        private static boolean isMismatchOfTls(@Nullable Throwable failure) {
            return failure != null
                    && (failure instanceof NotSslRecordException
                            || failure instanceof CertificateException
                            || isMismatchOfTls(failure.getCause()));
        }

        private static MembershipException lost(Status status) {
            if (isMismatchOfTls(status.getCause())) {
                return MembershipException.refused("the TLS handshake has failed: give all services the same"
                        + " ANVIL_CLUSTER_SECRET and ANVIL_CLUSTER_TLS, or certificates of the same authority");
            }
            String description = status.getDescription() == null
                    ? status.getCode().name()
                    : status.getCode() + ": " + status.getDescription();
            return switch (status.getCode()) {
                case ALREADY_EXISTS,
                        UNAUTHENTICATED,
                        PERMISSION_DENIED,
                        INVALID_ARGUMENT,
                        FAILED_PRECONDITION,
                        RESOURCE_EXHAUSTED,
                        UNIMPLEMENTED -> MembershipException.refused(description);
                default -> MembershipException.broken(description);
            };
        }
    }
}
