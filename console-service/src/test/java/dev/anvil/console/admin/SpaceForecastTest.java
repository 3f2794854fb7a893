package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceForecastTest {
    private static TrafficStatistics sample(int minute, long used, long capacity) {
        return new TrafficStatistics(
                Instant.EPOCH.plusSeconds(60L * minute),
                Duration.ofSeconds(10),
                new TrafficStatistics.Requests(0, 0, 0, 0, 0),
                0,
                0,
                List.of(),
                0,
                0,
                0,
                used,
                capacity);
    }

    @Test
    void continuesTheGrowthUntilNothingIsFree() {
        List<TrafficStatistics> samples = List.of(sample(0, 100, 9_999), sample(30, 150, 9_999));

        assertThat(SpaceForecast.text(samples, 7_200))
                .isEqualTo("Full in about 3 days at the growth of the last 30 minutes");
        assertThat(SpaceForecast.text(samples, Long.MAX_VALUE)).startsWith("Lasts more than a year");
        assertThat(SpaceForecast.text(samples, 1)).startsWith("Full within minutes");
        assertThat(SpaceForecast.text(samples, 0)).startsWith("Uploads fail");
    }

    @Test
    void drivesThatAppearAreNoGrowth() {
        assertThat(SpaceForecast.text(List.of(sample(0, 0, 0), sample(1, 500, 999), sample(21, 500, 999)), 100))
                .isEqualTo("No growth in the last 20 minutes");
    }

    @Test
    void fewSamplesGiveNoForecast() {
        assertThat(SpaceForecast.text(List.of(), 100)).startsWith("A forecast needs");
        assertThat(SpaceForecast.text(List.of(sample(0, 0, 999), sample(2, 500, 999)), 100))
                .startsWith("A forecast needs");
    }
}
