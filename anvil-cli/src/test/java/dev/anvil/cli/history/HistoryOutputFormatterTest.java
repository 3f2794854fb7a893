package dev.anvil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryOutputFormatterTest {
    @ParameterizedTest
    @CsvSource({"2026-12-24T18:00:00Z, 2026-12-24T18:00:00Z", "2026-12-24T18:00:00.000001Z, 2026-12-24T18:00:01Z"})
    void printedBeginningOfTheHistoryIsNotBeforeTheRealOne(Instant beginning, Instant printed) {
        assertThat(HistoryOutputFormatter.earliestTime(beginning)).isEqualTo(HistoryOutputFormatter.time(printed));
    }
}
