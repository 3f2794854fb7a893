package dev.anvil.model;

/** Thrown if a command fails. The message says what happened and what to do, and is printed without a stack trace. */
public class CommandFailure extends RuntimeException {
    public CommandFailure(String message) {
        super(message);
    }

    public CommandFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
