package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.TrustedProxies;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Determines the address and scheme that a client uses, also behind a trusted proxy.
 *
 * <p>Connections to the shared port reach Tomcat from inside the process. The relay registers the client for each of
 * its local ports as long as the connection lasts.
 */
public final class ClientAddressResolver {
    private final TrustedProxies trustedProxies;
    private final Map<Integer, String> clientsByRelayPort = new ConcurrentHashMap<>();

    /** @param trustedProxies addresses, and ranges such as {@code 10.0.0.0/8} */
    public ClientAddressResolver(List<String> trustedProxies) {
        this.trustedProxies = new TrustedProxies(trustedProxies);
    }

    public void register(int relayPort, InetSocketAddress client) {
        clientsByRelayPort.put(relayPort, client.getAddress().getHostAddress());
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

    private String peerAddress(HttpServletRequest request) {
        String address = request.getRemoteAddr();
        return address.equals(request.getLocalAddr())
                ? clientsByRelayPort.getOrDefault(request.getRemotePort(), address)
                : address;
    }
}
