package dev.anvil.console.admin;

import dev.anvil.client.TrafficStatistics;
import dev.anvil.console.page.TemplateValueFormatter;
import java.time.Duration;
import java.util.List;

/** When the drives will be full. The catalogue keeps the samples of one hour, so the text names this basis. */
final class SpaceForecast {
    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();
    private static final Duration MIN_SPAN = Duration.ofMinutes(10);
    private static final Duration HORIZON = Duration.ofDays(365);

    private SpaceForecast() {}

    static String text(List<TrafficStatistics> samples, long freeBytes) {
        if (freeBytes == 0) {
            return "Uploads fail until space is free";
        }
        // A gateway that has just started knows no drives. A drive that is added or missing changes the sums, too.
        List<TrafficStatistics> known = samples.reversed().stream()
                .takeWhile(sample -> sample.capacityBytes() == samples.getLast().capacityBytes())
                .toList()
                .reversed();
        Duration span = known.isEmpty()
                ? Duration.ZERO
                : Duration.between(known.getFirst().start(), known.getLast().start());
        if (span.compareTo(MIN_SPAN) < 0) {
            return "A forecast needs " + MIN_SPAN.toMinutes() + " minutes of measurements";
        }
        String basis = "the last " + span.toMinutes() + " minutes";
        long growth = known.getLast().usedBytes() - known.getFirst().usedBytes();
        if (growth <= 0) {
            return "No growth in " + basis;
        }
        double seconds = (double) freeBytes / growth * span.toSeconds();
        return (seconds > HORIZON.toSeconds()
                        ? "Lasts more than a year"
                        : "Full in about " + FORMAT.duration(Duration.ofSeconds(Math.round(seconds))))
                + " at the growth of " + basis;
    }
}
