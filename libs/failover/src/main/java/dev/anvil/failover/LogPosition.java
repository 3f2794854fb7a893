package dev.anvil.failover;

import java.util.Comparator;

/** A position in PostgreSQL's write-ahead log. A later timeline is newer, however long the earlier one has become. */
public record LogPosition(int timeline, long offset) implements Comparable<LogPosition> {
    private static final Comparator<LogPosition> OLDEST_FIRST =
            Comparator.comparingInt(LogPosition::timeline).thenComparingLong(LogPosition::offset);

    /** Returns whether a log that ends here is certainly the beginning of one that reaches the other position. */
    boolean leadsTo(LogPosition other) {
        return timeline == other.timeline && offset <= other.offset;
    }

    @Override
    public int compareTo(LogPosition other) {
        return OLDEST_FIRST.compare(this, other);
    }
}
