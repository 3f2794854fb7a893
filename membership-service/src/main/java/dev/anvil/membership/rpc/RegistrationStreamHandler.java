package dev.anvil.membership.rpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.membership.peer.ClusterProtoConverter;
import dev.anvil.membership.v1.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.NodeRegistry.Registration;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles the stream of one service. Announcements go directly to the registry. A virtual thread sends the views: it
 * waits until there is a newer view and the client is ready to receive it. Changes in the meantime are combined in the
 * next view, so a slow client costs only one waiting thread.
 */
final class RegistrationStreamHandler implements StreamObserver<Announcement> {
    /** The view is sent again after this time without changes, so that the client can detect a broken connection. */
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(5);

    /** The shortest time between two views, which combines simultaneous changes. */
    private static final Duration MIN_SEND_INTERVAL = Duration.ofMillis(50);

    /**
     * Clients that only watch get the first view after this time, the others in response to their first announcement.
     */
    private static final Duration MAX_FIRST_VIEW_DELAY = Duration.ofMillis(500);

    /** The stream is closed if the client accepts no view for this long. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    private final NodeRegistry registry;
    private final Function<MembershipView, ClusterView> toMessage;
    private final Registration registration;
    private final ServerCallStreamObserver<ClusterView> views;
    private final AnnouncementRefusals refusals;
    private final Consumer<RegistrationStreamHandler> onEnded;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition signal = lock.newCondition();
    private boolean ended;
    private @Nullable NodeId node;

    RegistrationStreamHandler(
            NodeRegistry registry,
            Function<MembershipView, ClusterView> toMessage,
            ServerCallStreamObserver<ClusterView> views,
            AnnouncementRefusals refusals,
            Consumer<RegistrationStreamHandler> onEnded) {
        this.registry = registry;
        this.toMessage = toMessage;
        this.registration = registry.register();
        this.views = views;
        this.refusals = refusals;
        this.onEnded = onEnded;
    }

    void open() {
        views.setOnReadyHandler(this::wake);
        views.setOnCancelHandler(() -> end(registration::disconnected, () -> {}));
        Thread.ofVirtual().name("membership-views").start(this::sendViews);
    }

    @Override
    public void onNext(Announcement message) {
        try {
            dev.anvil.membership.view.Announcement announcement = read(message, ClusterProtoConverter::announcement);
            requireSameNode(announcement.node());
            registration.announce(announcement);
            wake();
        } catch (RuntimeException e) {
            Throwable refusal = refusals.toServiceFailure(message.getNodeId(), e);
            end(registration::disconnected, () -> views.onError(GrpcStatusConverter.toStatus(refusal)));
        }
    }

    @Override
    public void onError(Throwable failure) {
        end(registration::disconnected, () -> {});
    }

    @Override
    public void onCompleted() {
        end(registration::leave, views::onCompleted);
    }

    /** Ends the stream because this peer stops. The service then connects to another peer. */
    void closeForShutdown() {
        end(() -> {}, views::onCompleted);
    }

    private void requireSameNode(NodeId announced) {
        lock.lock();
        try {
            if (node != null && !node.equals(announced)) {
                throw ServiceFailure.invalid("a stream can register only one node: " + node + ", not " + announced);
            }
            node = announced;
        } finally {
            lock.unlock();
        }
    }

    private void sendViews() {
        try {
            awaitFirstAnnouncement();
            MembershipView previous = null;
            while (true) {
                MembershipView view = registry.awaitNewer(previous == null ? -1 : previous.version(), RESEND_INTERVAL);
                if (!awaitReady() || !send(previous, view)) {
                    return;
                }
                previous = view;
                Thread.sleep(MIN_SEND_INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitFirstAnnouncement() throws InterruptedException {
        await(MAX_FIRST_VIEW_DELAY, () -> node != null);
    }

    private boolean awaitReady() throws InterruptedException {
        if (await(SEND_TIMEOUT, views::isReady)) {
            return true;
        }
        end(
                registration::disconnected,
                () -> views.onError(GrpcStatusConverter.toStatus(new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE,
                        "STUCK",
                        "no view could be sent for " + SEND_TIMEOUT.toSeconds() + " s"))));
        return false;
    }

    /** Returns whether the condition became true in time while the stream was open. */
    private boolean await(Duration wait, BooleanSupplier condition) throws InterruptedException {
        long remainingNanos = wait.toNanos();
        lock.lockInterruptibly();
        try {
            while (!ended && !condition.getAsBoolean() && remainingNanos > 0) {
                remainingNanos = signal.awaitNanos(remainingNanos);
            }
            return !ended && condition.getAsBoolean();
        } finally {
            lock.unlock();
        }
    }

    private boolean send(@Nullable MembershipView previous, MembershipView view) {
        ClusterView message =
                previous != null ? ClusterProtoConverter.changes(previous, view, toMessage) : toMessage.apply(view);
        lock.lock();
        try {
            if (!ended) {
                views.onNext(message);
            }
            return !ended;
        } finally {
            lock.unlock();
        }
    }

    private void wake() {
        lock.lock();
        try {
            signal.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void end(Runnable updateRegistry, Runnable respond) {
        lock.lock();
        try {
            if (ended) {
                return;
            }
            ended = true;
            signal.signalAll();
            respond.run();
        } finally {
            lock.unlock();
        }
        updateRegistry.run();
        onEnded.accept(this);
    }
}
