package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProgressEstimateTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    @Test
    void remainingTimeFollowsFromTheProgressSoFar() {
        ProgressEstimate progress =
                ProgressEstimate.of(NOW, NOW.minusSeconds(60).getEpochSecond(), 100, 75);
        assertThat(progress.done()).isEqualTo(25);
        assertThat(progress.remaining()).isEqualTo(Duration.ofSeconds(180));
    }

    @Test
    void estimateRestartsWhenTheWorkGrows() {
        ProgressEstimate progress =
                ProgressEstimate.of(NOW, NOW.minusSeconds(60).getEpochSecond(), 100, 120);
        assertThat(progress.first()).isEqualTo(120);
        assertThat(progress.since()).isEqualTo(NOW);
        assertThat(progress.remaining()).isNull();
    }
}
