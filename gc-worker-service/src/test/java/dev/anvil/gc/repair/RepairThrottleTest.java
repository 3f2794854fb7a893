package dev.anvil.gc.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gc.rebalance.ClientTraffic;
import java.time.Instant;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairThrottleTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"0, 0, 6, 100", "1, 0, 6, 99", "75, 0, 6, 57", "5000, 0, 6, 15", "2, 200, 6, 15", "150, 0, 600, 99"})
    void shareOfRepairsFallsWithTheTrafficPerDrive(long requests, long megabytes, int drives, int percent) {
        assertThat(percentWorked(_ -> new ClientTraffic(20 * requests, 20_000_000 * megabytes), drives))
                .isEqualTo(percent);
    }

    @Test
    void repairsContinueIfTheTrafficIsUnknown() {
        Function<Instant, ClientTraffic> failing = _ -> {
            throw new IllegalStateException("injected");
        };
        assertThat(percentWorked(failing, 6)).isEqualTo(100);
    }

    private int percentWorked(Function<Instant, ClientTraffic> traffic, int drives) {
        RepairThrottle throttle =
                new RepairThrottle(traffic, () -> drives, 0.15, () -> now, pause -> now = now.plus(pause));
        Instant end = now.plusSeconds(10);
        int millis = 0;
        while (now.isBefore(end)) {
            now = now.plusMillis(1);
            millis++;
            throttle.pauseIfDue();
        }
        return millis / 100;
    }
}
