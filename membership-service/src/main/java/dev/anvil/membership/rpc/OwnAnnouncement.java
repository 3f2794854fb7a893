package dev.anvil.membership.rpc;

import dev.anvil.membership.view.Announcement;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * The announcement of this peer itself, available while its server runs. It learns the port from an event instead of
 * requesting the server bean: the heartbeat runs on its own thread, and requesting a bean from two threads during the
 * start can create it twice, which makes the start fail.
 */
final class OwnAnnouncement implements Supplier<Optional<Announcement>>, ApplicationListener<GrpcServerStartedEvent> {
    private final IntFunction<Announcement> announcementForPort;
    private volatile @Nullable GrpcServerLifecycle server;

    OwnAnnouncement(IntFunction<Announcement> announcementForPort) {
        this.announcementForPort = announcementForPort;
    }

    @Override
    public void onApplicationEvent(GrpcServerStartedEvent event) {
        // The in-process server has no port.
        if (event.getPort() > 0) {
            server = event.getSource();
        }
    }

    @Override
    public Optional<Announcement> get() {
        GrpcServerLifecycle started = server;
        return started != null && started.isRunning() && started.getPort() > 0
                ? Optional.of(announcementForPort.apply(started.getPort()))
                : Optional.empty();
    }
}
