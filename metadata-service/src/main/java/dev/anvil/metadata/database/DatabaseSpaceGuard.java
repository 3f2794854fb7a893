package dev.anvil.metadata.database;

import dev.anvil.runtime.failure.RefusalReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses additions while the file system of a database is nearly full. Otherwise they would use the space that
 * PostgreSQL needs for deletions and for its next start.
 *
 * <p>Two things reveal the state: a setting that the server has as long as its file system is nearly full, which
 * {@code anvil up} maintains, and failures because of a full disk, which any server reports.
 */
public final class DatabaseSpaceGuard {
    /** After this time, the next addition shows whether there is space again. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);

    private final List<BooleanSupplier> reports;
    private final InstantSource clock;
    private volatile @Nullable Instant pauseEnd;

    /** @param reports whether each database has reported that its file system is nearly full */
    public DatabaseSpaceGuard(List<BooleanSupplier> reports, InstantSource clock) {
        this.reports = List.copyOf(reports);
        this.clock = clock;
    }

    public void requireForAddition() {
        if (isFull()) {
            throw RefusalReason.STORAGE_FULL.failure("the file system of the databases is nearly full");
        }
    }

    public boolean isFull() {
        for (BooleanSupplier report : reports) {
            if (report.getAsBoolean()) {
                return true;
            }
        }
        Instant end = pauseEnd;
        if (end != null && !clock.instant().isBefore(end)) {
            pauseEnd = null;
            return false;
        }
        return end != null;
    }

    /** Called when a statement failed because the disk is full. */
    public void noteFailure() {
        pauseEnd = clock.instant().plus(PAUSE_AFTER_FAILURE);
    }
}
