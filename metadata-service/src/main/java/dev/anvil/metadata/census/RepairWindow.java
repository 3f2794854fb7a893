package dev.anvil.metadata.census;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Decides which repairs of a range are requested now. Only a window of all repairs is in the task queue at a time, so
 * that the queue stays small after the loss of a node, and the weakest blobs enter the window first. A request is
 * repeated at growing intervals for as long as the blob needs it, so the fate of a task does not matter.
 */
final class RepairWindow {
    /** A large blob takes several permits, because its repair takes longer. */
    private static final long BYTES_PER_PERMIT = 4 << 20;

    private static final int MAX_PERMITS_PER_BLOB = 20;

    /** A repair that is stuck gives up its permits after this time, so that it does not block the others. */
    private static final Duration MAX_STAY = Duration.ofMinutes(10);

    private static final Duration FIRST_REPETITION = Duration.ofSeconds(15);
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);

    /**
     * @param damaged whether shards were reported as damaged. Such reports request repairs beside the window, and are
     *     repeated for as long as the damage lasts, so a blob that cannot be repaired would never give up its permits
     * @param requested when the repair was first requested or the damage last reported, or null
     */
    record Candidate(
            UUID blob,
            int placementVersion,
            long length,
            int spareShards,
            boolean damaged,
            @Nullable Instant requested) {
        int permits() {
            return damaged ? 0 : (int) Math.min(MAX_PERMITS_PER_BLOB, 1 + length / BYTES_PER_PERMIT);
        }

        /** The copy in a backup counts as just enough shards. */
        Candidate withBackup() {
            return new Candidate(blob, placementVersion, length, 0, damaged, requested);
        }

        /** Returns a number that changes whenever the request is to be repeated. */
        long roundAt(Instant time) {
            Duration age = Duration.between(Objects.requireNonNull(requested), time);
            long intervals = Math.max(0, age.toSeconds() / FIRST_REPETITION.toSeconds());
            // An unreadable blob has little hope, and an operator should find its task among the dead letters.
            int doublings = spareShards < 0 ? 0 : Long.SIZE - Long.numberOfLeadingZeros(intervals);
            return doublings + age.toSeconds() / LONGEST_INTERVAL.toSeconds();
        }
    }

    /**
     * @param permits the permits that the range takes now, which the column {@code window_places} stores
     * @param weakestWaiting the fewest spare shards of a blob that has not entered the window, or null
     */
    record Occupancy(int permits, @Nullable Integer weakestWaiting) {}

    private final int size;

    RepairWindow(int size) {
        this.size = size;
    }

    /** The window is refilled when it is half empty, because each range that contributes has to be read. */
    boolean needsRefill(JdbcClient jdbc) {
        return occupancyWithout(jdbc, new UUID(0, 0)).permits() <= size / 2;
    }

    /** @param lastCount null if the drives have changed since the last count, so that every request is repeated */
    Occupancy request(
            JdbcClient jdbc, BlobIdRange range, List<Candidate> candidates, @Nullable Instant lastCount, Instant now) {
        if (candidates.isEmpty()) {
            return new Occupancy(0, null);
        }
        List<Candidate> chosen = new ArrayList<>();
        List<Candidate> waiting = new ArrayList<>();
        int permits = 0;
        for (Candidate blob : candidates) {
            Instant requested = blob.requested();
            if (requested == null) {
                waiting.add(blob);
                continue;
            }
            permits += Duration.between(requested, now).abs().compareTo(MAX_STAY) < 0 ? blob.permits() : 0;
            if (lastCount == null || blob.roundAt(now) != blob.roundAt(lastCount)) {
                chosen.add(blob);
            }
        }
        Occupancy others = occupancyWithout(jdbc, range.after().value());
        int weakestElsewhere = Objects.requireNonNullElse(others.weakestWaiting(), Integer.MAX_VALUE);
        Integer weakestWaiting = null;
        waiting.sort(Comparator.comparingInt(Candidate::spareShards));
        for (Candidate blob : waiting) {
            if (others.permits() + permits >= size || blob.spareShards() > weakestElsewhere) {
                weakestWaiting = blob.spareShards();
                break;
            }
            chosen.add(blob);
            permits += blob.permits();
        }
        if (!chosen.isEmpty()) {
            var _ = jdbc.sql("select request_repairs(?, ?, ?)")
                    .param(chosen.stream().map(Candidate::blob).toArray(UUID[]::new))
                    .param(chosen.stream().mapToInt(Candidate::placementVersion).toArray())
                    .param(chosen.stream().mapToInt(Candidate::spareShards).toArray())
                    .query()
                    .singleRow();
        }
        return new Occupancy(permits, weakestWaiting);
    }

    private static Occupancy occupancyWithout(JdbcClient jdbc, UUID range) {
        return jdbc.sql("""
                        select (select sum(window_places) from census_range where window_places > 0 and after_id <> :range),
                            (select min(weakest_waiting) from census_range where after_id <> :range)""")
                .param("range", range)
                .query((row, _) -> new Occupancy(row.getInt(1), row.getObject(2, Integer.class)))
                .single();
    }
}
