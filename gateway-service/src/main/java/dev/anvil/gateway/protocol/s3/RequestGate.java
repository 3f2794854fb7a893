package dev.anvil.gateway.protocol.s3;

/** Checks authorized requests before the handler is called, and throws to refuse them. */
@FunctionalInterface
public interface RequestGate {
    void check(S3Request request);
}
