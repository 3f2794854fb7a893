package dev.anvil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.Author;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryOutputFormatterTest {
    @ParameterizedTest
    @CsvSource({"2026-12-24T18:00:00Z, 2026-12-24T18:00:00Z", "2026-12-24T18:00:00.000001Z, 2026-12-24T18:00:01Z"})
    void printedBeginningOfTheHistoryIsNotBeforeTheRealOne(Instant beginning, Instant printed) {
        assertThat(HistoryOutputFormatter.earliestTime(beginning)).isEqualTo(HistoryOutputFormatter.time(printed));
    }

    @ParameterizedTest
    @CsvSource({
        "1:job:KEY, 1:mary:OTHER, job",
        "1:job:KEY, 1:job:OTHER, KEY",
        "1:job:KEY, 2:job/session:, job",
        "2:job:KEY, 1:mary:OTHER, KEY",
        "1:job:KEY, 1:job/session:KEY, 1:job:KEY",
        "2:job:@file, 1:mary:OTHER, 2:job:@file",
        ":lifecycle:, 1:mary:KEY, lifecycle"
    })
    void suggestedFilterSelectsNoOtherAuthor(String id, String other, String filter) {
        assertThat(HistoryOutputFormatter.filter(author(id), List.of(author(id), author(other)), "1"))
                .isEqualTo(filter);
    }

    private static Author author(String id) {
        String[] parts = id.split(":", 3);
        return Author.newBuilder()
                .setId(id)
                .setAccountId(parts[0])
                .setName(parts[1])
                .setAccessKeyId(parts[2])
                .build();
    }
}
