package dev.anvil.metadata.database;

import dev.anvil.model.DailyWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Lets work without a deadline wait until the disks are awake anyway: for a commit, or the daily window (ADR 76). */
@RegionalComponent
public final class CatalogueActivity {
    private static final Duration IDLE_AFTER = Duration.ofMinutes(10);

    private final RegionalDatabase database;
    private final InstantSource clock;
    private String transactions = "";
    private Instant active = Instant.EPOCH;

    CatalogueActivity(RegionalDatabase database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    public boolean isIdle() {
        return isIdle(database.value(String.class, "select pg_current_snapshot()::text"), clock.instant());
    }

    synchronized boolean isIdle(String snapshot, Instant now) {
        if (!snapshot.equals(transactions) || now.isAfter(DailyWindow.LOCAL.next(active, Duration.ofDays(1)))) {
            transactions = snapshot;
            active = now;
        }
        return now.isAfter(active.plus(IDLE_AFTER));
    }
}
