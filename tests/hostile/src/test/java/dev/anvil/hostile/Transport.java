package dev.anvil.hostile;

import dev.anvil.testkit.ProxyKind;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The way from the clients to an attacked suite. Its management port never uses TLS. */
enum Transport {
    PLAIN(null),
    /** The suite has certificates. */
    TLS(null),
    NGINX(ProxyKind.NGINX),
    CADDY(ProxyKind.CADDY),
    /** Every request reaches the gateway by HTTP/2. */
    CADDY_ONE_PORT(ProxyKind.CADDY_ONE_PORT);

    private final @Nullable ProxyKind proxy;

    Transport(@Nullable ProxyKind proxy) {
        this.proxy = proxy;
    }

    Optional<ProxyKind> proxy() {
        return Optional.ofNullable(proxy);
    }

    /** Returns the address of a port of the suite itself. */
    URI uri(String authority) {
        return URI.create((this == TLS ? "https://" : "http://") + authority);
    }
}
