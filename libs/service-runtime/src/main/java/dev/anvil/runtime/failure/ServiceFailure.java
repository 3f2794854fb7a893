package dev.anvil.runtime.failure;

/**
 * A failure that is reported to callers. The reason is a stable identifier such as {@code NO_SUCH_KEY}; the message is
 * for people.
 */
public final class ServiceFailure extends RuntimeException {
    /** What a caller can do about the failure. */
    public enum Kind {
        NOT_FOUND,
        INVALID,
        PRECONDITION,
        CONFLICT,
        /** Nothing was done, or the outcome is unknown; the call may be repeated. */
        UNAVAILABLE,
        /** A limit was reached, such as a full disk, a quota or a bounded queue. */
        EXHAUSTED,
        UNAUTHENTICATED,
        DENIED,
        /** Stored data is permanently lost; repeating the call does not help. */
        LOST,
        /** A bug or corrupt data. */
        INTERNAL
    }

    private final Kind kind;
    private final String reason;

    public ServiceFailure(Kind kind, String reason, String message) {
        super(message);
        this.kind = kind;
        this.reason = reason;
    }

    public ServiceFailure(Kind kind, String reason, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.reason = reason;
    }

    public static ServiceFailure unavailable(String message, Throwable cause) {
        return new ServiceFailure(Kind.UNAVAILABLE, "UNAVAILABLE", message, cause);
    }

    public static ServiceFailure invalid(String message) {
        return new ServiceFailure(Kind.INVALID, "INVALID_ARGUMENT", message);
    }

    static ServiceFailure invalid(String message, Throwable cause) {
        return new ServiceFailure(Kind.INVALID, "INVALID_ARGUMENT", message, cause);
    }

    public Kind kind() {
        return kind;
    }

    public String reason() {
        return reason;
    }

    public RefusalReason refusal() {
        return RefusalReason.named(reason);
    }

    public boolean is(RefusalReason refusal) {
        return refusal() == refusal;
    }

    public String message() {
        String message = getMessage();
        return message == null ? reason : message;
    }
}
