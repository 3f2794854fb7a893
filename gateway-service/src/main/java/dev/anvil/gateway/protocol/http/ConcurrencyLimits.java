package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/**
 * The limits for clients, from the settings or else derived from the memory and the limit of open files.
 *
 * @param bytes the size of the {@link ClientMemory}
 * @param minRequests the places that remain beside any crowd
 * @param requests the places without a crowd
 * @param connections the connections of the S3 port
 * @param relayed the connections from the shared port to Tomcat, which also need the buffers of the relay
 */
record ConcurrencyLimits(long bytes, int minRequests, int requests, int connections, int relayed) {
    /** Tomcat's buffers and objects for a request, and its thread. {@code CrowdsIT} compares it with the heap. */
    static final long OPEN_REQUEST_BYTES = 68 << 10;

    private static final long CONNECTION_BYTES = 3 << 10;
    private static final long TLS_CONNECTION_BYTES = 10 << 10;

    private static final int PERCENT = 74;
    /** What remains for all other purposes if the number of places is set. */
    private static final int MIN_PERCENT_BESIDE_PLACES = 14;

    private static final int MIN_REQUESTS = 16;
    private static final int MIN_CONNECTIONS = 64;

    /** The memory for clients that each relayed connection requires, in the heap and outside. */
    private static final long HEAP_PER_RELAY = 950 << 10;

    private static final long DIRECT_PER_RELAY = 768 << 10;

    /**
     * @param maxFiles the limit of open files, of which the drives and the other ports need a part
     * @param maxRequests the setting, or 0
     * @param maxConnections the setting, or 0
     */
    static ConcurrencyLimits of(MemoryBudget memory, boolean tls, long maxFiles, int maxRequests, int maxConnections) {
        int minRequests = maxRequests > 0 ? maxRequests : MIN_REQUESTS;
        long needed = minRequests * ClientMemory.PLACE_BYTES
                + Math.max(
                        memory.share(MemoryArea.HEAP, MIN_PERCENT_BESIDE_PLACES),
                        2 * connectionBytes(tls) * maxConnections);
        long bytes = Math.max(needed, memory.share(MemoryArea.HEAP, PERCENT));
        int requests = maxRequests > 0
                ? maxRequests
                : Math.clamp(ClientMemory.placesIn(bytes), MIN_REQUESTS, Integer.MAX_VALUE);
        long affordable =
                Math.min((bytes - minRequests * ClientMemory.PLACE_BYTES) / 3 / connectionBytes(tls), maxFiles / 8 * 5);
        int connections =
                maxConnections > 0 ? maxConnections : Math.clamp(affordable, MIN_CONNECTIONS, Integer.MAX_VALUE);
        long relayed = Math.min(
                memory.share(MemoryArea.HEAP, 100) / HEAP_PER_RELAY,
                memory.share(MemoryArea.DIRECT, 100) / DIRECT_PER_RELAY);
        return new ConcurrencyLimits(
                bytes,
                minRequests,
                requests,
                connections,
                Math.clamp(Math.min(relayed, maxFiles / 32), Math.min(MIN_CONNECTIONS, connections), connections));
    }

    static long connectionBytes(boolean tls) {
        return tls ? TLS_CONNECTION_BYTES : CONNECTION_BYTES;
    }

    /** S3 over HTTP/2 can use half of the relayed connections, so watchers and slow transfers get fewer of them. */
    int relayWeight() {
        return Math.toIntExact(3L * connections / 2 / relayed);
    }
}
