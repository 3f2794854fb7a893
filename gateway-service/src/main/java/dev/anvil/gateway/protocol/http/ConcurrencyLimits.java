package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/**
 * The maximum number of concurrent requests and connections, from the settings or else derived from the available
 * memory. Disconnected clients occupy both for a moment, so there may be more connections than clients.
 *
 * @param requests the maximum number of requests, see {@code Admission}
 * @param connections the maximum number of open connections, see
 *     {@link dev.anvil.runtime.http.EvictingHttp11Protocol}
 */
record ConcurrencyLimits(int requests, int connections) {
    /**
     * The maximum memory of a request. An upload needs a stripe with its parity units and blocks that wait for their
     * digests, and the largest documents need less.
     */
    static final long REQUEST_BYTES = 3 << 20;

    /** The headers of a request and its response, in Tomcat and in the relay of HTTP/2. */
    static final long CONNECTION_HEAP_BYTES = 112 << 10;

    /** Every connection has two buffers outside of the heap, one for each direction. */
    static final long CONNECTION_DIRECT_BYTES = 2 * TomcatCustomizer.BUFFER_BYTES;

    private static final int MIN_REQUESTS = 16;
    private static final int MAX_REQUESTS = 256;
    private static final int REQUESTS_PERCENT = 60;

    private static final int MIN_CONNECTIONS = 64;
    private static final int MAX_CONNECTIONS = 8_192;
    private static final int CONNECTIONS_HEAP_PERCENT = 12;
    private static final int CONNECTIONS_DIRECT_PERCENT = 38;

    /**
     * @param ports the number of ports with this many connections
     * @param maxRequests the setting, or 0
     * @param maxConnections the setting, or 0
     */
    static ConcurrencyLimits of(MemoryBudget memory, int ports, int maxRequests, int maxConnections) {
        long requests = memory.share(MemoryArea.HEAP, REQUESTS_PERCENT) / REQUEST_BYTES;
        long connections = Math.min(
                        memory.share(MemoryArea.HEAP, CONNECTIONS_HEAP_PERCENT) / CONNECTION_HEAP_BYTES,
                        memory.share(MemoryArea.DIRECT, CONNECTIONS_DIRECT_PERCENT) / CONNECTION_DIRECT_BYTES)
                / ports;
        return new ConcurrencyLimits(
                maxRequests > 0 ? maxRequests : Math.clamp(requests, MIN_REQUESTS, MAX_REQUESTS),
                maxConnections > 0 ? maxConnections : Math.clamp(connections, MIN_CONNECTIONS, MAX_CONNECTIONS));
    }

    /** Returns the part of a large heap that requests and connections leave of their shares, in percent. */
    int unusedPercent(MemoryBudget memory, int ports) {
        long used = requests * REQUEST_BYTES + CONNECTION_HEAP_BYTES * ports * connections;
        long usedPercent = Math.ceilDiv(used * 100, Math.max(1, memory.share(MemoryArea.HEAP, 100)));
        return Math.clamp(REQUESTS_PERCENT + CONNECTIONS_HEAP_PERCENT - usedPercent, 0, 100);
    }
}
