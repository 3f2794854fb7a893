package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/**
 * The limits for clients, from the settings or else derived from the memory and the limit of open files.
 *
 * @param bytes the size of the {@link ClientMemory}
 * @param minRequests the permits that remain however much memory connections and slow transfers hold
 * @param requests the permits while nothing else holds memory
 * @param connections the connections with HTTP/1.1, on all ports together
 * @param connectionBytes the memory of such a connection while it is idle
 * @param http2Connections the connections with HTTP/2, which have a memory account of their own
 */
record ConcurrencyLimits(
        long bytes, int minRequests, int requests, int connections, long connectionBytes, int http2Connections) {
    /** Includes the unused objects of gRPC on the shared port. {@code CrowdsIT} compares them with the heap. */
    private static final long CONNECTION_BYTES = 8 << 10;

    private static final long TLS_CONNECTION_BYTES = 14 << 10;

    private static final int PERCENT = 74;
    /** What remains for all other purposes if the number of permits is set. */
    private static final int MIN_PERCENT_BESIDE_PERMITS = 14;

    private static final int MIN_REQUESTS = 16;
    private static final int MIN_CONNECTIONS = 64;

    /** Each connection with HTTP/2 can keep a frame and unsent data in direct memory. */
    private static final long DIRECT_PER_HTTP2_CONNECTION = 192 << 10;

    /**
     * @param maxFiles the limit of open files, of which the drives and the other ports need a part
     * @param maxRequests the setting, or 0
     * @param maxConnections the setting, or 0
     */
    static ConcurrencyLimits of(MemoryBudget memory, boolean tls, long maxFiles, int maxRequests, int maxConnections) {
        int minRequests = maxRequests > 0 ? maxRequests : MIN_REQUESTS;
        long needed = minRequests * ClientMemory.PERMIT_BYTES
                + Math.max(
                        memory.share(MemoryArea.HEAP, MIN_PERCENT_BESIDE_PERMITS),
                        2 * connectionBytes(tls) * maxConnections);
        long bytes = Math.max(needed, memory.share(MemoryArea.HEAP, PERCENT));
        int requests = maxRequests > 0
                ? maxRequests
                : Math.clamp(ClientMemory.permitsIn(bytes), MIN_REQUESTS, Integer.MAX_VALUE);
        long affordable = Math.min(
                (bytes - minRequests * ClientMemory.PERMIT_BYTES) / 3 / connectionBytes(tls), maxFiles / 8 * 5);
        int connections =
                maxConnections > 0 ? maxConnections : Math.clamp(affordable, MIN_CONNECTIONS, Integer.MAX_VALUE);
        long http2 = Math.min(memory.share(MemoryArea.DIRECT, 100) / DIRECT_PER_HTTP2_CONNECTION, maxFiles / 8);
        return new ConcurrencyLimits(
                bytes,
                minRequests,
                requests,
                connections,
                connectionBytes(tls),
                Math.clamp(http2, MIN_CONNECTIONS, Integer.MAX_VALUE));
    }

    private static long connectionBytes(boolean tls) {
        return tls ? TLS_CONNECTION_BYTES : CONNECTION_BYTES;
    }
}
