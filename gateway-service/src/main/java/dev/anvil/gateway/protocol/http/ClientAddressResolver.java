package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.TrustedProxies;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Determines the address and scheme that a client uses, also behind a trusted proxy.
 *
 * <p>Connections to the shared port reach Tomcat from inside the process. The relay registers the client for each of
 * its local ports as long as the connection lasts.
 */
public final class ClientAddressResolver {
    private final TrustedProxies trustedProxies;
    private final Map<Integer, Relayed> clientsByRelayPort = new ConcurrentHashMap<>();

    private record Relayed(String client, int serverPort) {}

    /** @param trustedProxies addresses, and ranges such as {@code 10.0.0.0/8} */
    public ClientAddressResolver(List<String> trustedProxies) {
        this.trustedProxies = new TrustedProxies(trustedProxies);
    }

    public void register(int relayPort, InetSocketAddress client, int serverPort) {
        clientsByRelayPort.put(relayPort, new Relayed(client.getAddress().getHostAddress(), serverPort));
    }

    public void unregister(int relayPort) {
        clientsByRelayPort.remove(relayPort);
    }

    String addressOf(HttpServletRequest request) {
        return addressOf(peerAddress(request), name -> Collections.list(request.getHeaders(name)));
    }

    /**
     * Returns the address of the client.
     *
     * @param peer the address at the other end of the connection
     * @param headers returns all values of a header
     */
    public String addressOf(String peer, Function<String, List<String>> headers) {
        return trustedProxies.clientAddress(peer, headers);
    }

    String schemeOf(HttpServletRequest request) {
        return schemeOf(peerAddress(request), request.getScheme(), name -> Collections.list(request.getHeaders(name)));
    }

    /**
     * Returns {@code http} or {@code https}.
     *
     * @param peer the address at the other end of the connection
     * @param scheme the scheme of the connection
     * @param headers returns all values of a header
     */
    public String schemeOf(String peer, String scheme, Function<String, List<String>> headers) {
        return trustedProxies.clientScheme(peer, scheme, headers);
    }

    /** Returns the port of this gateway to which the client has connected. */
    int serverPortOf(HttpServletRequest request) {
        Relayed relayed = relayed(request);
        return relayed == null ? request.getLocalPort() : relayed.serverPort();
    }

    private String peerAddress(HttpServletRequest request) {
        Relayed relayed = relayed(request);
        return relayed == null ? request.getRemoteAddr() : relayed.client();
    }

    private @Nullable Relayed relayed(HttpServletRequest request) {
        return request.getRemoteAddr().equals(request.getLocalAddr())
                ? clientsByRelayPort.get(request.getRemotePort())
                : null;
    }
}
