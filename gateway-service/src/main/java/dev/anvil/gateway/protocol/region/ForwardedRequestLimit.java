package dev.anvil.gateway.protocol.region;

/**
 * The maximum number of requests that are forwarded to other regions at a time. It is lower than the total number, so
 * that a region that hangs does not block local requests.
 */
public record ForwardedRequestLimit(int requests) {
    public static ForwardedRequestLimit ofAll(int maxConcurrentRequests) {
        return new ForwardedRequestLimit(Math.max(1, maxConcurrentRequests / 2));
    }
}
