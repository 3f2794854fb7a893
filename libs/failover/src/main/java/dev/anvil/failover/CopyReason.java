package dev.anvil.failover;

/** Why a node needs the whole catalogue. Slowness is not among the reasons. */
public enum CopyReason {
    NO_DATA("it has no copy"),
    UNREADABLE("PostgreSQL does not start with its copy"),
    LOG_REMOVED("the primary no longer has the log that it needs"),
    REWIND_UNSAFE("its log has diverged, and a rewind is not safe while another member is away"),
    REWIND_MISSING("its log has diverged, and pg_rewind is not installed"),
    REWIND_FAILED("its log has diverged, and the rewind has failed");

    private final String text;

    CopyReason(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
