package dev.anvil.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.model.RequestDurationHistogram;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficStatisticsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static TrafficStatistics sample(int second, Long... durations) {
        return TrafficStatistics.of(TrafficSample.newBuilder()
                .setStartMillis(NOON.plusSeconds(second).toEpochMilli())
                .setReads(6)
                .addAllDurations(List.of(durations))
                .setUsedBytes(second)
                .build());
    }

    @Test
    void estimatesPercentilesBetweenTheLimits() {
        // 90 requests of up to 1 ms, 10 of 5 to 10 ms.
        TrafficStatistics traffic = sample(0, 90L, 0L, 10L);
        assertThat(traffic.percentileMillis(0.45)).isEqualTo(0.5);
        assertThat(traffic.percentileMillis(0.95)).isEqualTo(7.5);
        assertThat(traffic.percentileMillis(1)).isEqualTo(10);
        assertThat(sample(0, 0L, 0L).percentileMillis(0.99)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 620, 6_200, 8_600, 11_000, 95_000})
    void percentileOfASlowRequestIsCloseToItsDuration(long millis) {
        TrafficSample.Builder sample = TrafficSample.newBuilder().setMaxMillis((double) millis);
        long bucket = RequestDurationHistogram.LIMITS_MILLIS.stream()
                .filter(limit -> limit < millis)
                .count();
        for (int i = 0; i <= RequestDurationHistogram.LIMITS_MILLIS.size(); i++) {
            sample.addDurations(i == 0 ? 9 : i == bucket ? 1 : 0);
        }

        assertThat(TrafficStatistics.of(sample.build()).percentileMillis(0.99)).isBetween(0.9 * millis, 1.0 * millis);
    }

    @Test
    void combinesSamplesToMinutes() {
        List<TrafficStatistics> minutes = TrafficStatistics.combine(
                Duration.ofMinutes(1), List.of(sample(40, 1L, 2L), sample(50, 3L, 4L), sample(60, 5L, 6L)));
        assertThat(minutes).hasSize(2);
        TrafficStatistics first = minutes.getFirst();
        assertThat(first.start()).isEqualTo(NOON);
        assertThat(first.durations()).containsExactly(4L, 6L);
        assertThat(first.usedBytes()).isEqualTo(50);
        assertThat(first.perSecond(first.requests().total())).isEqualTo(0.2);
    }
}
