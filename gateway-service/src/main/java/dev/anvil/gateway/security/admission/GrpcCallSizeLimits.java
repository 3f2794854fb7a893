package dev.anvil.gateway.security.admission;

/**
 * The maximum number of bytes that a client may send with a gRPC call. The transport enforces it before a message is
 * buffered or parsed.
 */
@FunctionalInterface
public interface GrpcCallSizeLimits {
    long UNLIMITED = Long.MAX_VALUE;

    /** @param path the method, for example {@code /anvil.v1.ObjectService/HeadObject} */
    long maxBytes(String path);
}
