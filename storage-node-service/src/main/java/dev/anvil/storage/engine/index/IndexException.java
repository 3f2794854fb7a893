package dev.anvil.storage.engine.index;

/** The index cannot be read or written, or it contradicts the segments. It has to be rebuilt. */
public final class IndexException extends RuntimeException {
    public IndexException(String message) {
        super(message);
    }

    IndexException(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
