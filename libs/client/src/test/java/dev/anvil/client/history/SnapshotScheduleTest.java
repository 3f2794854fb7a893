package dev.anvil.client.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotScheduleTest {
    @Test
    void rulesAreSeparatedByCommas() {
        assertThat(SnapshotSchedule.parseAll("hourly for two days,  Daily for a month locked"))
                .containsExactly(
                        new SnapshotSchedule(Duration.ofHours(1), Duration.ofDays(2), false),
                        new SnapshotSchedule(Duration.ofDays(1), Duration.ofDays(30), true));
    }

    @ParameterizedTest
    @CsvSource({
        "every 15m for 6h, every 15 minutes for 6 hours",
        "every hour for 36 hours, hourly for 36 hours",
        "every 2 weeks for a year locked, every 14 days for 365 days locked",
        "every 1h30m for 1d, every 90 minutes for 1 day",
        "weekly for 3 months, weekly for 90 days",
        "off, off"
    })
    void formattedScheduleHasTheSameMeaning(String text, String formatted) {
        assertThat(SnapshotSchedule.format(SnapshotSchedule.parseAll(text))).isEqualTo(formatted);
        assertThat(SnapshotSchedule.parseAll(formatted)).isEqualTo(SnapshotSchedule.parseAll(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hourly",
                "often for 2 days",
                "hourly for ever",
                "every 0m for 1d",
                "daily for 7d,",
                "daily for 7",
                "daily for 999999999 years"
            })
    void invalidScheduleIsRefusedWithExamples(String text) {
        assertThatThrownBy(() -> SnapshotSchedule.parseAll(text)).hasMessageContaining("hourly for 2 days");
    }

    @Test
    void scheduleWithGapsIsRefused() {
        assertThatThrownBy(() -> SnapshotSchedule.parseAll("daily for 1m")).hasMessageContaining("at least 1 day");
    }
}
