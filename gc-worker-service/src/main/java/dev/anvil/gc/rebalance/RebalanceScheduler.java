package dev.anvil.gc.rebalance;

import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.placement.RebalanceDrive;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Starts a pass when the drives have changed, or the last pass is old or has left work, and ensures that each of its
 * ranges has a task. Every worker does this, since the catalogue starts only one pass and the queue does not duplicate
 * tasks.
 */
@Component
final class RebalanceScheduler {
    /** With fewer blobs per drive, random differences within a range would cause moves that the whole does not need. */
    private static final long RANGE_BLOBS_PER_DRIVE = 10_000;

    /** When the tasks are requested again, in case one was cancelled or has failed permanently. */
    private static final Duration REQUEST_AGAIN = Duration.ofMinutes(10);

    private static final Duration SHORTEST_CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration LONGEST_CHECK_INTERVAL = Duration.ofHours(1);
    private static final Duration TIME_FOR_RUNNING_PUTS = Duration.ofSeconds(20);

    private final Supplier<List<RebalanceDrive>> drives;
    private final RebalanceCatalogue catalogue;
    private final RebalanceSettings settings;
    private final InstantSource clock;
    private final Map<RebalanceRangeId, Instant> requested = new HashMap<>();
    private long drivesHash;
    private Instant changed;
    private Instant checked;
    private boolean hasSeenAChange;
    private volatile RebalanceCatalogue.Pass pass = new RebalanceCatalogue.Pass(List.of(), 0, 0, false);

    RebalanceScheduler(
            Supplier<List<RebalanceDrive>> drives,
            RebalanceCatalogue catalogue,
            RebalanceSettings settings,
            InstantSource clock) {
        this.drives = drives;
        this.catalogue = catalogue;
        this.settings = settings;
        this.clock = clock;
        this.changed = clock.instant();
        this.checked = changed;
    }

    void requestDueTasks() {
        List<RebalanceDrive> available = drives.get();
        Instant now = clock.instant();
        long hash = hash(available);
        if (hash != drivesHash) {
            hasSeenAChange |= drivesHash != hash(List.of());
            drivesHash = hash;
            changed = now;
        }
        if (available.isEmpty() || now.isBefore(changed.plus(settings.settle()))) {
            return;
        }
        long rangeBlobs = RANGE_BLOBS_PER_DRIVE * available.size();
        pass = catalogue.startIfDue(hash, maxAgeOfPass(now), rangeBlobs);
        Duration interval = checkInterval(now);
        if (Duration.between(checked, now).abs().compareTo(interval) >= 0) {
            checked = now;
            if (!pass.openRanges().isEmpty()) {
                restartForExposedBlobs(available, rangeBlobs, now);
            } else if (pass.failedBlobs() > 0 || catalogue.hasExposedBlobs(available)) {
                // A pass misses blobs that are committed after its start, and nodes that its worker does not see yet.
                pass = catalogue.startIfDue(hash, interval, rangeBlobs);
            }
        }
        requested.values().removeIf(at -> at.plus(REQUEST_AGAIN).isBefore(now));
        // The blobs from an outage are the newest, and the most urgent.
        for (RebalanceRangeId range : pass.openRanges().reversed()) {
            if (!requested.containsKey(range)) {
                catalogue.requestTask(range);
                requested.put(range, now);
            }
        }
    }

    /**
     * A pass can take weeks, and covers only the blobs and drives of its start. It is replaced once for each change of
     * the drives, so blobs that cannot be moved do not keep it from ending.
     */
    private void restartForExposedBlobs(List<RebalanceDrive> available, long rangeBlobs, Instant now) {
        Duration sinceChange = Duration.between(changed.plus(TIME_FOR_RUNNING_PUTS), now);
        if (sinceChange.isPositive() && catalogue.hasExposedBlobs(available)) {
            pass = catalogue.restartIfDue(drivesHash, sinceChange, rangeBlobs);
        }
    }

    /** After a short outage the drives are those of the last pass, but the blobs of that time have avoided some. */
    private Duration maxAgeOfPass(Instant now) {
        Duration sinceChange = Duration.between(changed, now);
        return hasSeenAChange && sinceChange.compareTo(settings.every()) < 0 ? sinceChange : settings.every();
    }

    /** Grows with the time since the last change, because some blobs cannot be moved until an operator acts. */
    private Duration checkInterval(Instant now) {
        return Duration.ofSeconds(Math.clamp(
                Duration.between(changed, now).toSeconds() / 2,
                SHORTEST_CHECK_INTERVAL.toSeconds(),
                LONGEST_CHECK_INTERVAL.toSeconds()));
    }

    /** Returns the pass as it was at the last run. */
    RebalanceCatalogue.Pass pass() {
        return pass;
    }

    /** The sum does not depend on the order of the drives. */
    private static long hash(List<RebalanceDrive> drives) {
        return drives.stream()
                .map(drive -> drive.id() + " " + drive.node() + " " + drive.zone())
                .mapToLong(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits())
                .sum();
    }
}
