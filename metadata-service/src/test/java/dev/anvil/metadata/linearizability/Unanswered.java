package dev.anvil.metadata.linearizability;

/** A call failed without an answer, so it is unknown whether it was executed. */
public final class Unanswered extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unanswered(Throwable cause) {
        super(cause);
    }
}
