package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.protocol.http.LoopbackConnector;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.servlet.context.ServletWebServerInitializedEvent;
import org.springframework.context.ApplicationListener;

/** The address of Tomcat, which is known after it has started. */
final class TomcatAddress
        implements ApplicationListener<ServletWebServerInitializedEvent>, Supplier<InetSocketAddress> {
    private final InetAddress listenAddress;
    private final LoopbackConnector loopbackConnector;
    private volatile @Nullable InetSocketAddress address;

    TomcatAddress(InetAddress listenAddress, LoopbackConnector loopbackConnector) {
        this.listenAddress = listenAddress;
        this.loopbackConnector = loopbackConnector;
    }

    @Override
    public void onApplicationEvent(ServletWebServerInitializedEvent event) {
        // The management server publishes the same event.
        if (!"management".equals(event.getApplicationContext().getServerNamespace())) {
            InetAddress reachable =
                    listenAddress.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : listenAddress;
            address = loopbackConnector
                    .address()
                    .orElseGet(() -> new InetSocketAddress(
                            reachable, event.getWebServer().getPort()));
        }
    }

    @Override
    public InetSocketAddress get() {
        return Objects.requireNonNull(address, "the HTTP port is not open yet");
    }
}
