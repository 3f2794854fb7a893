package dev.anvil.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** By how much the used space has grown recently. The catalogue keeps the samples of one hour. */
public record SpaceGrowth(long bytes, Duration span) {
    public static SpaceGrowth of(List<TrafficStatistics> samples) {
        // A gateway that has just started knows no drives. A drive that is added or missing changes the sums, too.
        List<TrafficStatistics> known = samples.reversed().stream()
                .takeWhile(sample -> sample.capacityBytes() == samples.getLast().capacityBytes())
                .toList()
                .reversed();
        return known.isEmpty()
                ? new SpaceGrowth(0, Duration.ZERO)
                : new SpaceGrowth(
                        known.getLast().usedBytes() - known.getFirst().usedBytes(),
                        Duration.between(
                                known.getFirst().start(), known.getLast().start()));
    }

    /** Returns how long this space lasts, or empty if nothing has grown. */
    public Optional<Duration> timeToFill(long freeBytes) {
        return bytes <= 0
                ? Optional.empty()
                : Optional.of(Duration.ofSeconds(Math.round((double) freeBytes / bytes * span.toSeconds())));
    }
}
