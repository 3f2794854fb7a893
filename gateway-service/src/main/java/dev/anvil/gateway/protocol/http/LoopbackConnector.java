package dev.anvil.gateway.protocol.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.apache.catalina.connector.Connector;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * A second Tomcat connector without TLS on a loopback port. The shared port relays HTTP to it, after decrypting it.
 * Relayed connections need more memory, so they have a limit of their own.
 */
@Component
public final class LoopbackConnector {
    private volatile @Nullable Connector connector;

    Connector create(boolean tls) {
        Connector created = new Connector(S3Http11Protocol.class.getName());
        ((S3Http11Protocol) created.getProtocolHandler()).requireRelayHeaders();
        created.setPort(0);
        // These describe the connection of the client.
        created.setScheme(tls ? "https" : "http");
        created.setSecure(tls);
        created.setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
        created.getProtocolHandler().setExecutor(new VirtualThreadExecutor("relay-"));
        connector = created;
        return created;
    }

    /** Returns the address after Tomcat has started. */
    public InetSocketAddress address() {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                Objects.requireNonNull(connector).getLocalPort());
    }
}
