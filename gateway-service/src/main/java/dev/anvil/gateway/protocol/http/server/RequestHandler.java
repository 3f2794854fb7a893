package dev.anvil.gateway.protocol.http.server;

import dev.anvil.s3.error.S3ErrorException;

/** Serves the requests of all ports and protocols. */
public interface RequestHandler {
    /** Runs on the thread of the request. If it returns without a complete response, the exchange is aborted. */
    void handle(Exchange exchange);

    /** Answers a request that is malformed or finds no memory. It runs on an event loop, and must not wait. */
    void refuse(Exchange exchange, S3ErrorException error);

    /** Returns whether a connection from this address carries the requests of many clients. */
    default boolean isTrustedProxy(String address) {
        return false;
    }

    /** Returns a text that is equal for all requests of one sender. It runs on an event loop, and must not wait. */
    default String networkOf(Exchange exchange) {
        return exchange.peer().address();
    }
}
