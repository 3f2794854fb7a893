package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.TrustedProxies;
import java.util.List;
import java.util.function.Function;

/** Determines the address and scheme that a client uses, also behind a trusted proxy. */
public final class ClientAddressResolver {
    private final TrustedProxies trustedProxies;

    /** @param trustedProxies addresses, and ranges such as {@code 10.0.0.0/8} */
    public ClientAddressResolver(List<String> trustedProxies) {
        this.trustedProxies = new TrustedProxies(trustedProxies);
    }

    boolean isTrustedProxy(String address) {
        return trustedProxies.contains(address);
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
}
