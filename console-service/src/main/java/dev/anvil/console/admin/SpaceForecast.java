package dev.anvil.console.admin;

import dev.anvil.console.page.TemplateValueFormatter;
import dev.anvil.status.SpaceGrowth;
import dev.anvil.status.TrafficStatistics;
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
        SpaceGrowth growth = SpaceGrowth.of(samples);
        Duration span = growth.span();
        if (span.compareTo(MIN_SPAN) < 0) {
            return "A forecast needs " + MIN_SPAN.toMinutes() + " minutes of measurements";
        }
        String basis = "the last " + span.toMinutes() + " minutes";
        return growth.timeToFill(freeBytes)
                .map(left -> inWords(left) + " at the growth of " + basis)
                .orElse("No growth in " + basis);
    }

    private static String inWords(Duration left) {
        if (left.compareTo(MIN_SPAN) < 0) {
            return "Full within minutes";
        }
        return left.compareTo(HORIZON) > 0 ? "Lasts more than a year" : "Full in about " + FORMAT.duration(left);
    }
}
