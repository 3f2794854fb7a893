package dev.anvil.failover;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** What a primary has learned about its standbys since its promotion. Not thread-safe. */
final class PrimaryTerm {
    /** Shorter than the promise, because the clocks of two machines run at different rates. */
    private static final long OWN_LEASE_MILLIS = Failover.LEASE_MILLIS * 9 / 10;

    /** Commits stop waiting for a standby that has been behind for this long. */
    private static final long MAX_LAG_MILLIS = 1_500;

    private final LongSupplier clock;
    private final long began;
    private final List<LogPosition> forks;
    private final Map<String, Long> promises = new HashMap<>();

    /** When each standby that keeps up last had the log of the previous observation. */
    private final Map<String, Long> currentAt = new TreeMap<>();

    private OptionalLong previousEnd = OptionalLong.empty();
    private boolean hasStandby;

    /** The end of the log at the first observation with {@link #barrierVersion} of the roster. */
    private long barrier;

    private long barrierVersion;

    /** The last version of the roster whose barrier a member has confirmed, or 0. */
    private long confirmedVersion;

    PrimaryTerm(LongSupplier clock, List<LogPosition> forks) {
        this.clock = clock;
        this.began = clock.getAsLong();
        this.forks = List.copyOf(forks);
    }

    List<LogPosition> forks() {
        return forks;
    }

    long age() {
        return clock.getAsLong() - began;
    }

    void promised(String member, long since) {
        promises.merge(member, since, Math::max);
    }

    /**
     * @param roster was in force before the positions were read
     * @param flushed the positions that the connected standbys have made durable
     */
    void observe(Roster roster, long endOfLog, Map<String, Long> flushed) {
        long now = clock.getAsLong();
        if (barrierVersion != roster.version()) {
            barrierVersion = roster.version();
            barrier = endOfLog;
        }
        flushed.forEach((id, position) -> {
            if (position >= barrier && roster.counts(id)) {
                confirmedVersion = barrierVersion;
            }
            if (position >= previousEnd.orElse(endOfLog)) {
                currentAt.put(id, now);
            }
        });
        currentAt
                .entrySet()
                .removeIf(
                        standby -> !flushed.containsKey(standby.getKey()) || now - standby.getValue() > MAX_LAG_MILLIS);
        promises.keySet().removeIf(id -> !roster.isMember(id));
        previousEnd = OptionalLong.of(endOfLog);
        hasStandby = !flushed.isEmpty();
    }

    /** Returns whether a member has everything that the primary had at its promotion. */
    boolean hasPassedBarrier() {
        return confirmedVersion > 0;
    }

    /** Returns whether a member that counts in this roster has all commits that were acknowledged before it. */
    boolean hasPassedBarrier(Roster roster) {
        return confirmedVersion == roster.version();
    }

    /** Returns whether any standby receives the log, however far it is behind. */
    boolean hasStandby() {
        return hasStandby;
    }

    boolean hasLease(Roster roster) {
        long now = clock.getAsLong();
        for (Map.Entry<String, Long> promise : promises.entrySet()) {
            if (now - promise.getValue() < OWN_LEASE_MILLIS && roster.counts(promise.getKey())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the ids of the standbys that keep up. */
    Set<String> current() {
        return Set.copyOf(currentAt.keySet());
    }

    /**
     * A failover relies on one confirmation. While both standbys keep up, commits wait for both, so that they also
     * survive the loss of two disks.
     */
    int confirmations(Roster roster) {
        return Math.clamp(currentAt.keySet().stream().filter(roster::counts).count(), 1, Roster.SIZE - 1);
    }
}
