package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DailyWindowTest {
    private final DailyWindow window = new DailyWindow(ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "2026-01-10T14:00:00Z, P1D, 2026-01-11T01:00:00Z",
        "2026-01-10T01:00:00Z, P1D, 2026-01-11T01:00:00Z",
        "2026-01-10T00:59:00Z, P1D, 2026-01-11T01:00:00Z",
        "2026-01-10T14:00:00Z, P7D, 2026-01-17T01:00:00Z",
        "2026-03-29T01:00:00Z, P1D, 2026-03-30T00:00:00Z",
        "2026-01-10T14:00:00Z, PT6H, 2026-01-10T20:00:00Z"
    })
    void workIsDueInTheLastWindowOfItsInterval(Instant last, Duration every, Instant due) {
        assertThat(window.next(last, every)).isEqualTo(due);
        Instant before = due.minusSeconds(1);
        Instant after = due.plusSeconds(1);
        assertThat(Duration.between(last, before)).isLessThan(window.maxAge(before, every));
        assertThat(Duration.between(last, after)).isGreaterThan(window.maxAge(after, every));
    }
}
