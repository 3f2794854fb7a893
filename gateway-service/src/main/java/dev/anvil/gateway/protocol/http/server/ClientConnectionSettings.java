package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.MinRate;
import java.time.Duration;

/**
 * Limits for the connections of clients, on all ports together.
 *
 * @param timeout how long a client may send nothing after connecting or during a request, and how long the head of a
 *     request may take
 * @param maxConnections the maximum number of connections with HTTP/1.1
 * @param connectionBytes the memory of such a connection while it is idle
 * @param minRate the minimum rate of a response; at least one byte per second, so that unread responses end
 */
public record ClientConnectionSettings(
        Duration timeout, int maxConnections, long connectionBytes, int maxHttp2Connections, MinRate minRate) {
    /**
     * How many new connections may wait to be accepted. Linux limits it to {@code net.core.somaxconn}. If there are
     * more, clients try again only after a second.
     */
    static final int ACCEPT_QUEUE = 4_096;
}
