package dev.anvil.gateway.protocol.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.catalina.connector.Connector;
import org.apache.tomcat.util.threads.VirtualThreadExecutor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * A second Tomcat connector without TLS on a loopback port. The shared port relays HTTP to it if the S3 port uses TLS,
 * because the shared port has already decrypted the connection.
 */
@Component
public final class LoopbackConnector {
    private @Nullable Connector connector;

    Connector create() {
        Connector created = new Connector(S3Http11Protocol.class.getName());
        created.setPort(0);
        // The client uses TLS, although this connector does not.
        created.setScheme("https");
        created.setSecure(true);
        created.setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
        created.getProtocolHandler().setExecutor(new VirtualThreadExecutor("relay-"));
        connector = created;
        return created;
    }

    /** Returns the address after Tomcat has started, or empty if the shared port can relay to the S3 port. */
    public Optional<InetSocketAddress> address() {
        return Optional.ofNullable(connector)
                .map(started -> new InetSocketAddress(InetAddress.getLoopbackAddress(), started.getLocalPort()));
    }
}
