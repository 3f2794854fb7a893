package dev.anvil.storage.drive;

import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.storage.engine.DriveStatus;
import io.github.resilience4j.core.IntervalFunction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Reopens drives that failed or were refused, as soon as their folder exists and is writable. A disk that was removed
 * and reinserted therefore serves again without a restart. A drive that keeps failing is tried less and less often.
 * Dead disks are released, and empty ones in their place are taken up: see {@link DriveChanges#maintain}.
 *
 * <p>It also puts drives into service that have loaded in the background.
 *
 * <p>Each attempt has a thread of its own, because a broken disk may hang.
 */
@Component
final class DriveReopener {
    private static final Logger LOG = LoggerFactory.getLogger(DriveReopener.class);
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(2), 2, Duration.ofMinutes(10));

    /**
     * How long a drive must work before its earlier failures are forgotten. A broken drive fails again at the next
     * write.
     */
    private static final Duration RESET_AFTER = Duration.ofMinutes(1);

    /** How long the other drives wait for an attempt. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(2);

    private record Attempt(int number, Instant next) {}

    private final LocalDrives drives;
    private final DriveChanges changes;
    private final InstantSource clock;
    private final Map<Path, Attempt> attempts = new ConcurrentHashMap<>();
    private final Map<Path, Thread> running = new HashMap<>();
    private final Map<Path, String> reported = new ConcurrentHashMap<>();
    private final Map<Path, List<String>> warned = new HashMap<>();
    private final Map<Path, Instant> scrubbed = new HashMap<>();

    DriveReopener(LocalDrives drives, DriveChanges changes, InstantSource clock) {
        this.drives = drives;
        this.changes = changes;
        this.clock = clock;
    }

    void reopenFailedDrives() throws InterruptedException {
        for (LocalDrive drive : drives.all()) {
            if (drive instanceof LocalDrive.Open open) {
                report(open);
            }
            if (running.containsKey(drive.folder())
                    && running.get(drive.folder()).isAlive()) {
                continue;
            }
            Attempt last = attempts.get(drive.folder());
            Instant now = clock.instant();
            boolean hasLoaded = drive instanceof LocalDrive.Loading loading
                    && loading.load().isDone();
            if (!hasLoaded && !drive.isBroken() && !changes.isRemoved(drive)) {
                if (drive instanceof LocalDrive.Open
                        && last != null
                        && last.next().plus(RESET_AFTER).isBefore(now)) {
                    attempts.remove(drive.folder());
                }
            } else {
                boolean due = last == null || !now.isBefore(last.next());
                int number = last == null ? 1 : last.number() + 1;
                Attempt attempt = new Attempt(number, now.plusMillis(BACKOFF.apply(number)));
                Thread thread = Thread.ofPlatform()
                        .daemon()
                        .name("reopen-" + drive.folder().getFileName())
                        .start(() -> maintain(drive, due, attempt));
                running.put(drive.folder(), thread);
                var _ = thread.join(MAX_DELAY);
            }
        }
    }

    private void maintain(LocalDrive drive, boolean due, Attempt attempt) {
        try {
            if (changes.maintain(drive, due)) {
                attempts.put(drive.folder(), attempt);
                reported.remove(drive.folder());
            }
        } catch (IOException | RuntimeException e) {
            if (due) {
                attempts.put(drive.folder(), attempt);
                LOG.error("Cannot reopen or release the drive in {}; will be retried", drive.folder(), e);
            }
        }
    }

    /** Logs warnings on behalf of the engine, which has no logger. */
    private void report(LocalDrive.Open open) {
        DriveStatus status = open.drive().status();
        String failure = status.failure().orElse("");
        if (!failure.equals(reported.put(open.folder(), failure)) && !failure.isEmpty()) {
            LOG.error(
                    "Drive is read-only after a failure: {}: {}",
                    open.folder(),
                    failure,
                    open.drive().failure().orElse(null));
        }
        List<String> known =
                Objects.requireNonNullElse(warned.put(open.folder(), status.warnings()), status.warnings());
        status.warnings().stream()
                .filter(warning -> !known.contains(warning))
                .forEach(warning -> LOG.warn("Drive warning: {} in {}: {}", open.id(), open.folder(), warning));
        Instant before = scrubbed.put(open.folder(), status.scrubbed());
        if (before != null && status.scrubbed().isAfter(before)) {
            LOG.info(
                    "Scrub completed: drive in {}, {} of {} shards are damaged",
                    open.folder(),
                    status.quarantined(),
                    status.shards());
        }
    }

    @Bean
    BackgroundTask driveReopening() {
        return new BackgroundTask("drive-reopener", () -> {
            reopenFailedDrives();
            return CHECK_INTERVAL;
        });
    }
}
