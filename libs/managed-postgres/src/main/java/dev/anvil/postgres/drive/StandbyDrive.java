package dev.anvil.postgres.drive;

import dev.anvil.postgres.server.StandbyHealth;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A drive that can have a standby, with the one that it has now. Times are durations on a monotonic clock. */
final class StandbyDrive {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyDrive.class);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(5), 2, MAX_PAUSE);

    /** Shards leave twice as much free by default, so only the standby itself takes a disk below this. */
    private static final long LOW_BYTES = 128L << 20;

    private static final long HYSTERESIS_BYTES = 32L << 20;

    /** @param drive the drive as it was when the server started */
    record Copy(DriveServer server, StandbyHealth health, DriveInspector.Findings drive, Duration since) {
        String name() {
            return server.name();
        }
    }

    private final DriveInspector inspector;
    private Optional<Copy> standby = Optional.empty();
    private boolean givenUp;
    private boolean lowOnSpace;
    private int failures;
    private Duration pausedUntil = Duration.ZERO;

    StandbyDrive(DriveInspector inspector) {
        this.inspector = inspector;
    }

    DriveInspector inspector() {
        return inspector;
    }

    /** Returns the last standby of this process, which may have ended. */
    Optional<Copy> last() {
        return standby;
    }

    Optional<Copy> active() {
        return standby.filter(found -> found.server().isActive());
    }

    boolean isFree() {
        return standby.map(found -> found.server().hasEnded()).orElse(true) && !inspector.isDeleting();
    }

    /** A drive on which copies keep failing is tried less and less often. */
    boolean isPaused(Duration now) {
        return now.compareTo(pausedUntil) < 0;
    }

    boolean isLowOnSpace() {
        return lowOnSpace;
    }

    /** Returns whether the last standby must not be started again. */
    boolean isGivenUp() {
        return givenUp;
    }

    void use(DriveServer server, DriveInspector.Findings drive, Duration now) {
        standby = Optional.of(new Copy(server, new StandbyHealth(now), drive, now));
        givenUp = false;
    }

    /** Stops a standby whose drive is gone, and gives up one that cannot follow the primary. */
    void check(Set<String> slots, Duration now) {
        inspector
                .findings()
                .ifPresent(found -> lowOnSpace = found.freeBytes() < LOW_BYTES + (lowOnSpace ? HYSTERESIS_BYTES : 0));
        if (standby.isEmpty() || givenUp) {
            return;
        }
        Copy current = standby.get();
        boolean present = inspector
                .findings()
                .filter(found -> found.driveId().equals(current.drive().driveId()))
                .isPresent();
        DriveServer.State state = current.server().state();
        if (!present) {
            // Its open files would still accept writes after the disk was unmounted.
            current.server().stop();
        } else if (!current.server().isActive()) {
            if (current.server().hasEnded()
                    && (current.server().state() != DriveServer.State.ENDED
                            || !current.health().hasWorked())) {
                giveUp("it has failed", now);
            }
        } else if (!slots.contains(current.name())) {
            giveUp("the primary no longer has the log that it needs", now);
        } else if (state == DriveServer.State.RUNNING
                ? current.health().isStuck(now)
                : inspector.hangsFor(StandbyHealth.MAX_SILENCE)) {
            giveUp("it makes no progress", now);
        }
    }

    void giveUp(String reason, Duration now) {
        Copy current = standby.orElseThrow();
        LOG.warn("A copy of the catalogue is given up: {}: {}", current.drive().realFolder(), reason);
        current.server().stop();
        givenUp = true;
        if (current.health().hasWorked() && now.minus(current.since()).compareTo(MAX_PAUSE) > 0) {
            failures = 0;
        }
        pausedUntil = now.plusMillis(BACKOFF.apply(++failures));
    }
}
