package dev.anvil.blob;

import dev.anvil.model.DriveId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Drives that were too slow for a read are avoided for a while, so that only one read per interval tests whether they
 * have recovered. The interval doubles with each further slow read and ends with the first unit that arrives in time.
 */
final class SlowDriveTracker {
    private static final long MIN_PENALTY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_PENALTY_NANOS = Duration.ofSeconds(60).toNanos();

    /** @param probed whether a read is currently testing the drive */
    private record Penalty(long nanos, long until, boolean probed) {}

    private final Map<DriveId, Penalty> penalties = new ConcurrentHashMap<>();

    void onSlowRead(DriveId drive) {
        long now = System.nanoTime();
        penalties.compute(drive, (_, previous) -> {
            if (previous != null && !previous.probed() && now - previous.until() < 0) {
                // Several concurrent reads may be delayed by the same event, which counts once.
                return previous;
            }
            long nanos = previous == null ? MIN_PENALTY_NANOS : Math.min(MAX_PENALTY_NANOS, previous.nanos() * 2);
            return new Penalty(nanos, now + nanos, false);
        });
    }

    void onUnitInTime(DriveId drive) {
        if (!penalties.isEmpty()) {
            penalties.remove(drive);
        }
    }

    /** Returns true from the first slow read to the first unit that arrives in time. */
    boolean isSlow(DriveId drive) {
        return penalties.containsKey(drive);
    }

    /**
     * Returns true for drives without a penalty, and once for a drive whose interval has passed, so that the calling
     * read tests it.
     */
    boolean mayBePreferred(DriveId drive) {
        Penalty penalty = penalties.get(drive);
        if (penalty == null) {
            return true;
        }
        long now = System.nanoTime();
        return now - penalty.until() >= 0
                && penalties.replace(drive, penalty, new Penalty(penalty.nanos(), now + MIN_PENALTY_NANOS, true));
    }
}
