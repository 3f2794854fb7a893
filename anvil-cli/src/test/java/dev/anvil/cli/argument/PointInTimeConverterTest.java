package dev.anvil.cli.argument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class PointInTimeConverterTest {
    /** Monday, 10:30 in Zurich, one day after the end of summer time. */
    private final PointInTimeConverter argument =
            new PointInTimeConverter(Clock.fixed(Instant.parse("2026-10-26T09:30:00Z"), ZoneId.of("Europe/Zurich")));

    @ParameterizedTest
    @CsvSource({
        "2h ago, 2026-10-26T07:30:00Z",
        "90s, 2026-10-26T09:28:30Z",
        "1h30m ago, 2026-10-26T08:00:00Z",
        "an hour ago, 2026-10-26T08:30:00Z",
        "2 days ago, 2026-10-24T09:30:00Z",
        "9:05, 2026-10-26T08:05:00Z",
        "18:00, 2026-10-25T17:00:00Z",
        "today 10:29:59, 2026-10-26T09:29:59Z",
        "Yesterday 18:00, 2026-10-25T17:00:00Z",
        "yesterday at 01:00, 2026-10-24T23:00:00Z",
        "friday 18:00, 2026-10-23T16:00:00Z",
        "monday 10:00, 2026-10-26T09:00:00Z",
        "monday 11:00, 2026-10-19T09:00:00Z",
        "2026-10-20, 2026-10-19T22:00:00Z",
        "2026-10-20 18:00, 2026-10-20T16:00:00Z",
        "2026-10-20 18:00:05 -05:00, 2026-10-20T23:00:05Z",
        "2026-10-20T18:00:05.123456Z, 2026-10-20T18:00:05.123456Z",
        "2026-10-20 18:00:05 UTC, 2026-10-20T18:00:05Z",
        "20261020t180005123z, 2026-10-20T18:00:05.123Z"
    })
    void timesAreInTheLocalZoneUnlessTheyHaveAnOffset(String text, Instant expected) {
        assertThat(argument.convert(text)).isEqualTo(new PointInTime.Time(expected));
    }

    /** In Zurich, the first two are both at half past two. The last one was printed while the clock was wrong. */
    @ParameterizedTest
    @ValueSource(strings = {"2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z", "2030-01-01T00:00:00.000001Z"})
    void printedTimesAreReadBackExactly(Instant time) {
        assertThat(argument.convert(HumanReadableText.exactTime(time, ZoneId.of("Europe/Zurich"))))
                .isEqualTo(new PointInTime.Time(time));
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-import", "friday", "v2"})
    void singleWordIsASnapshot(String name) {
        assertThat(argument.convert(name)).isEqualTo(new PointInTime.SnapshotName(name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2",
                "2 fortnights ago",
                "25:00",
                "someday 18:00",
                "2026-02-30",
                "last week",
                "a_b",
                "100 years ago"
            })
    void invalidTextIsRefusedWithExamples(String text) {
        assertThatThrownBy(() -> argument.convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("yesterday 18:00");
    }

    @Test
    void printedTimeOfAnUndoIsAcceptedAlsoInTheFuture() {
        assertThat(argument.convert("20271227t062920255554z")).hasToString("20271227t062920255554z");
    }

    @Test
    void futureIsRefusedWithTheLocalTime() {
        assertThatThrownBy(() -> argument.convert("today 18:00"))
                .hasMessageContaining("2026-10-26 10:30:00 in the time zone Europe/Zurich");
    }
}
