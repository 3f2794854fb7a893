package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.TrustedProxies;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Determines the address and scheme that a client uses, also behind a trusted proxy.
 *
 * <p>Connections to the shared port reach Tomcat from inside the process. Their {@link RelayHeader} names the
 * client.
 */
public final class ClientAddressResolver {
    private final TrustedProxies trustedProxies;

    /** @param trustedProxies addresses, and ranges such as {@code 10.0.0.0/8} */
    public ClientAddressResolver(List<String> trustedProxies) {
        this.trustedProxies = new TrustedProxies(trustedProxies);
    }

    String addressOf(HttpServletRequest request) throws IOException {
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

    String schemeOf(HttpServletRequest request) throws IOException {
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
    int serverPortOf(HttpServletRequest request) throws IOException {
        RelayHeader relayed = TomcatInternalsValve.channel(request).relayHeader();
        return relayed == null ? request.getLocalPort() : relayed.serverPort();
    }

    private static String peerAddress(HttpServletRequest request) throws IOException {
        RelayHeader relayed = TomcatInternalsValve.channel(request).relayHeader();
        return relayed == null ? request.getRemoteAddr() : relayed.client().getHostAddress();
    }
}
