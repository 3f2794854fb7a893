package dev.anvil.metadata.database;

import dev.anvil.runtime.failure.RefusalReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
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

    /** A failure says nothing about the disk of the next primary. */
    private record Pause(int primary, Instant end) {}

    private final List<BooleanSupplier> reports;
    private final IntSupplier primary;
    private final InstantSource clock;
    private volatile @Nullable Pause pause;

    /**
     * @param reports whether each database has reported that its file system is nearly full
     * @param primary a number that changes with the primary
     */
    public DatabaseSpaceGuard(List<BooleanSupplier> reports, IntSupplier primary, InstantSource clock) {
        this.reports = List.copyOf(reports);
        this.primary = primary;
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
        Pause last = pause;
        return last != null
                && last.primary() == primary.getAsInt()
                && clock.instant().isBefore(last.end());
    }

    /** Called when a statement failed because the disk is full. */
    public void noteFailure() {
        pause = new Pause(primary.getAsInt(), clock.instant().plus(PAUSE_AFTER_FAILURE));
    }
}
