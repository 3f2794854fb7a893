package dev.anvil.gateway.protocol.http.oneport;

import java.time.Duration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.grpc.server.GrpcServerFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** Stops after Tomcat, which completes requests that arrived through the shared port. */
final class OnePortGrpcServerLifecycle extends GrpcServerLifecycle {
    private final Runnable releasePort;

    OnePortGrpcServerLifecycle(
            GrpcServerFactory factory, Duration grace, ApplicationEventPublisher publisher, Runnable releasePort) {
        super(factory, grace, publisher);
        this.releasePort = releasePort;
    }

    @Override
    public void start() {
        releasePort.run();
        super.start();
    }

    @Override
    public int getPhase() {
        return WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE - 1;
    }
}
