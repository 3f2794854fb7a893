package dev.anvil.gateway.security.admission;

/**
 * What a request keeps of its connection while it waits without a place.
 *
 * @param bytes the buffers and objects, which are in the {@link ClientMemory} already
 * @param weight how many connections it counts for: more than one on a port that has fewer than the port of S3
 */
public record ConnectionCost(long bytes, int weight) {
    /** For gRPC calls, which have accounts of their own. */
    public static final ConnectionCost NONE = new ConnectionCost(0, 0);

    public boolean isRelayed() {
        return weight > 1;
    }

    /** Returns 0 for the port of S3, and 1 for the shared port. */
    int port() {
        return isRelayed() ? 1 : 0;
    }
}
