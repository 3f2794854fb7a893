package dev.anvil.runtime.socket;

import java.io.IOException;

/** Thrown if a service has accepted the caller, but is at its limit of connections or is stopping. */
public final class TooManySocketsException extends IOException {
    TooManySocketsException() {
        super("the service accepts no further connection");
    }
}
