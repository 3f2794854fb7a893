package dev.anvil.gateway.security.admission;

/**
 * What a request keeps of its connection while it waits without a permit.
 *
 * @param bytes the buffers and objects, which are in the {@link ClientMemory} already
 * @param connections 1 for an HTTP request, also on a stream of HTTP/2
 */
public record ConnectionCost(long bytes, int connections) {
    /** For gRPC calls, which have accounts of their own. */
    public static final ConnectionCost NONE = new ConnectionCost(0, 0);
}
