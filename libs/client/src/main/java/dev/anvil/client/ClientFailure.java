package dev.anvil.client;

/** Thrown if a command fails. The message says what happened and what to do, and is printed without a stack trace. */
public class ClientFailure extends RuntimeException {
    public ClientFailure(String message) {
        super(message);
    }

    public ClientFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
