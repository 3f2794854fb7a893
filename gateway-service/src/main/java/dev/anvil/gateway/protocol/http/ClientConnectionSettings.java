package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.MinRate;
import java.time.Duration;

/**
 * Limits for client connections.
 *
 * @param timeout how long a client may send nothing after connecting or during a request, and how long the head of a
 * request may take
 * @param maxConnections the maximum number of connections that the shared port relays to Tomcat
 * @param minRate the minimum rate of a response; at least one byte per second, so that unread responses end
 */
public record ClientConnectionSettings(Duration timeout, int maxConnections, MinRate minRate) {
    /**
     * How many new connections may wait to be accepted. Linux limits it to {@code net.core.somaxconn}. If there are
     * more, clients try again only after a second.
     */
    public static final int ACCEPT_QUEUE = 4_096;
}
