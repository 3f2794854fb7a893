package dev.anvil.gateway.protocol.http.server;

import java.time.Duration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.grpc.server.GrpcServerFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** Stops after the {@link S3Listener}, which completes the requests over HTTP/1.1 of the shared port too. */
final class SharedPortLifecycle extends GrpcServerLifecycle {
    private final Runnable releasePort;

    SharedPortLifecycle(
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
