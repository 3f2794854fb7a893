package dev.anvil.membership.view;

/** Thrown if an announcement is refused. The message is addressed to operators. */
public final class AnnouncementRefusedException extends RuntimeException {
    /** The kind of refusal, for callers that react to it. */
    public enum Reason {
        /** Two running nodes claim the same node id or the same drive, because a data directory was copied. */
        CLAIMED_TWICE,
        /** The node has opened a newer stream. */
        SUPERSEDED,
        /** The maximum number of nodes is reached. */
        FULL
    }

    private final Reason reason;

    AnnouncementRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
