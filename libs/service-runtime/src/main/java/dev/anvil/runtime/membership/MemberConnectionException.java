package dev.anvil.runtime.membership;

/** Thrown if the connection to a member is lost or the member refused the registration. */
public final class MemberConnectionException extends RuntimeException {
    private final boolean refusal;

    private MemberConnectionException(String message, boolean refusal) {
        super(message);
        this.refusal = refusal;
    }

    public static MemberConnectionException broken(String reason) {
        return new MemberConnectionException(reason, false);
    }

    /** The member refused the registration, which needs an operator's attention. */
    public static MemberConnectionException refused(String reason) {
        return new MemberConnectionException(reason, true);
    }

    public boolean isRefusal() {
        return refusal;
    }
}
