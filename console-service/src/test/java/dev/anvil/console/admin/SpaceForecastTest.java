package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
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

    private static List<TrafficStatistics> everyTenMinutes(long... used) {
        return IntStream.range(0, used.length)
                .mapToObj(i -> sample(10 * i, used[i], 9_999))
                .toList();
    }

    @Test
    void continuesTheSlowestGrowthUntilNothingIsFree() {
        List<TrafficStatistics> samples = everyTenMinutes(100, 110, 900, 920);

        assertThat(SpaceForecast.text(samples, 4_320))
                .isEqualTo("Full in about 3 days at the growth of the last 30 minutes");
        assertThat(SpaceForecast.text(samples, Long.MAX_VALUE)).isEmpty();
        assertThat(SpaceForecast.text(everyTenMinutes(0, 10, 20, 30), 1)).startsWith("Full within minutes");
        assertThat(SpaceForecast.text(samples, 0)).startsWith("Uploads fail");
    }

    @Test
    void aFirstUploadGivesNoForecast() {
        assertThat(SpaceForecast.text(List.of(), 100)).isEmpty();
        assertThat(SpaceForecast.text(everyTenMinutes(0, 500, 900), 100)).isEmpty();
        assertThat(SpaceForecast.text(everyTenMinutes(0, 500, 900, 900), 100)).isEmpty();
    }

    @Test
    void drivesThatAppearAreNoGrowth() {
        List<TrafficStatistics> samples =
                List.of(sample(0, 0, 0), sample(10, 500, 999), sample(20, 600, 999), sample(30, 700, 999));

        assertThat(SpaceForecast.text(samples, 100)).isEmpty();
    }
}
