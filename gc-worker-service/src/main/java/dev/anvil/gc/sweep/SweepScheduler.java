package dev.anvil.gc.sweep;

import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sweeps the drives of this worker one after the other, beginning in the daily window. The first sweep after a start is
 * at a random time instead, because a machine may be switched off during each window.
 */
final class SweepScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(SweepScheduler.class);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofHours(1);

    private final GarbageSweep sweep;
    private final Supplier<Set<DriveId>> ownDrives;
    private final Duration every;
    private final InstantSource clock;
    private final Duration firstDelay;
    private final Map<DriveId, Instant> due = new HashMap<>();
    private final Set<DriveId> failed = new HashSet<>();

    /** The drives whose retry has failed too. A single failure may be the restart of a node. */
    private final Map<DriveId, RuntimeException> repeatedFailures = new HashMap<>();

    SweepScheduler(
            GarbageSweep sweep,
            Supplier<Set<DriveId>> ownDrives,
            Duration every,
            InstantSource clock,
            RandomGenerator random) {
        this.sweep = sweep;
        this.ownDrives = ownDrives;
        this.every = every;
        this.clock = clock;
        this.firstDelay = Duration.ofMillis(random.nextLong(every.toMillis() + 1));
    }

    /** Returns the pause between two calls of {@link #sweepDueDrives}. */
    Duration pause() {
        return every.compareTo(MAX_PAUSE) < 0 ? every : MAX_PAUSE;
    }

    void sweepDueDrives() throws InterruptedException {
        if (every.isZero()) {
            return;
        }
        Set<DriveId> drives = ownDrives.get();
        due.keySet().retainAll(drives);
        failed.retainAll(drives);
        for (DriveId drive : drives) {
            Instant now = clock.instant();
            Instant nextSweep = due.computeIfAbsent(drive, _ -> now.plus(firstDelay));
            if (nextSweep.isAfter(now)) {
                continue;
            }
            due.put(drive, DailyWindow.LOCAL.next(now, every));
            sweepDrive(drive);
        }
        repeatedFailures.keySet().retainAll(failed);
        repeatedFailures.values().forEach(BackgroundTask::noteFailure);
    }

    private void sweepDrive(DriveId drive) throws InterruptedException {
        try {
            long deleted = sweep.sweep(drive, () -> {
                BackgroundTask.noteProgress();
                return !Thread.currentThread().isInterrupted();
            });
            failed.remove(drive);
            LOG.info("Sweep completed: drive {}, {} shards deleted", drive, deleted);
        } catch (LeaseLostException _) {
            LOG.info("Sweep interrupted, because the worker is stopping: drive {}", drive);
        } catch (TooManyUnknownShardsException e) {
            LOG.error("Sweep stopped: {}", e.getMessage());
            scheduleRetry(drive, e);
        } catch (RuntimeException e) {
            LOG.warn("Sweep failed, and will be retried: drive {}", drive, e);
            scheduleRetry(drive, e);
        }
    }

    private void scheduleRetry(DriveId drive, RuntimeException failure) {
        if (every.compareTo(RETRY_DELAY) > 0) {
            due.put(drive, clock.instant().plus(RETRY_DELAY));
        }
        if (!failed.add(drive)) {
            repeatedFailures.put(drive, failure);
        }
    }
}
