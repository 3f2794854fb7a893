package dev.anvil.gateway.protocol.http.server;

import java.io.IOException;

/** The client has closed its connection or cancelled its stream before the end of the exchange. */
public final class ClientDisconnectedException extends IOException {
    private static final long serialVersionUID = 1;

    ClientDisconnectedException() {
        super("the client has disconnected");
    }

    /** Clients can cause thousands of these in a second, and they are never logged. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
