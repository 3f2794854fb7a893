package dev.anvil.runtime.membership;

/** Thrown if the connection to a peer is lost or the peer refused the registration. */
public final class MembershipException extends RuntimeException {
    private final boolean refusal;

    private MembershipException(String message, boolean refusal) {
        super(message);
        this.refusal = refusal;
    }

    public static MembershipException broken(String reason) {
        return new MembershipException(reason, false);
    }

    /** The peer refused the registration, which needs an operator's attention. */
    public static MembershipException refused(String reason) {
        return new MembershipException(reason, true);
    }

    public boolean isRefusal() {
        return refusal;
    }
}
