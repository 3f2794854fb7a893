package dev.anvil.gateway.security.identityprovider;

import dev.anvil.gateway.backend.outbound.LimitedSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Limits what a directory can send during a sign-in. The library leaves the size limit of a search to the server. */
final class LdapSocketFactory extends SocketFactory {
    static final int MAX_RECEIVED_BYTES = 1 << 20;

    private final String host;
    private final @Nullable SSLSocketFactory tls;
    private final Duration timeout;

    /** @param tls null if the connection does not begin with TLS */
    LdapSocketFactory(String host, @Nullable SSLSocketFactory tls, Duration timeout) {
        this.host = host;
        this.tls = tls;
        this.timeout = timeout;
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
        Socket socket = new LimitedSocket(MAX_RECEIVED_BYTES);
        socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
        return tls == null ? socket : tls.createSocket(socket, host, port, true);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(address, port);
    }

    @Override
    public Socket createSocket(String name, int port) throws IOException {
        throw new IOException("the address of " + name + " has not been checked");
    }

    @Override
    public Socket createSocket(String name, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(name, port);
    }
}
