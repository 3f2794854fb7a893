package dev.anvil.gateway.protocol.s3;

import java.io.IOException;
import java.util.Optional;

/** Forwards an authorized request to another gateway, before gates and handlers are called. */
@FunctionalInterface
public interface RequestForwarder {
    /** Returns empty if the request must be served by this gateway. */
    Optional<S3Response> forward(S3Request request) throws IOException;
}
