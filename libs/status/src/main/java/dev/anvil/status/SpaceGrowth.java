package dev.anvil.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * By how much the used space keeps growing in half an hour. Only the growth of the slowest ten minutes counts, because
 * a single upload says nothing about the next hours.
 */
public record SpaceGrowth(long bytes) {
    public static final Duration SPAN = Duration.ofMinutes(30);

    private static final int PERIODS = 3;

    public static SpaceGrowth of(List<TrafficStatistics> samples) {
        // A gateway that has just started knows no drives. A drive that is added or missing changes the sums, too.
        List<TrafficStatistics> newestFirst = samples.reversed().stream()
                .takeWhile(sample -> sample.capacityBytes() == samples.getLast().capacityBytes())
                .toList();
        if (newestFirst.isEmpty()) {
            return new SpaceGrowth(0);
        }
        long slowest = Long.MAX_VALUE;
        long used = newestFirst.getFirst().usedBytes();
        for (int period = 1; period <= PERIODS; period++) {
            Instant begin = newestFirst
                    .getFirst()
                    .start()
                    .minus(SPAN.multipliedBy(period).dividedBy(PERIODS));
            long usedBefore = newestFirst.stream()
                    .filter(sample -> !sample.start().isAfter(begin))
                    .findFirst()
                    .map(TrafficStatistics::usedBytes)
                    .orElse(used);
            slowest = Math.min(slowest, used - usedBefore);
            used = usedBefore;
        }
        return new SpaceGrowth(slowest * PERIODS);
    }

    /** Returns how long this space lasts, or empty if nothing has grown. */
    public Optional<Duration> timeToFill(long freeBytes) {
        return bytes <= 0
                ? Optional.empty()
                : Optional.of(Duration.ofSeconds(Math.round((double) freeBytes / bytes * SPAN.toSeconds())));
    }
}
