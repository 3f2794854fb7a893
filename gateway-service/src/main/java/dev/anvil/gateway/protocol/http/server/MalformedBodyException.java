package dev.anvil.gateway.protocol.http.server;

import java.io.IOException;

/** The chunks or the trailing headers of a request are malformed or too long. */
public final class MalformedBodyException extends IOException {
    private static final long serialVersionUID = 1;

    MalformedBodyException() {
        super("the chunks or the trailing headers are malformed or too long");
    }
}
