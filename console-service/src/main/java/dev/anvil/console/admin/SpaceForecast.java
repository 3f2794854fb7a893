package dev.anvil.console.admin;

import dev.anvil.console.page.TemplateValueFormatter;
import dev.anvil.status.SpaceGrowth;
import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.util.List;

/** When the drives will be full. The text is empty unless they have been filling steadily and fast. */
final class SpaceForecast {
    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();
    private static final Duration SOON = Duration.ofMinutes(10);
    private static final Duration HORIZON = Duration.ofDays(30);

    private SpaceForecast() {}

    static String text(List<TrafficStatistics> samples, long freeBytes) {
        if (freeBytes == 0) {
            return "Uploads fail until space is free";
        }
        return SpaceGrowth.of(samples)
                .timeToFill(freeBytes)
                .filter(left -> left.compareTo(HORIZON) < 0)
                .map(left -> inWords(left) + " at the growth of the last " + SpaceGrowth.SPAN.toMinutes() + " minutes")
                .orElse("");
    }

    private static String inWords(Duration left) {
        return left.compareTo(SOON) < 0 ? "Full within minutes" : "Full in about " + FORMAT.duration(left);
    }
}
