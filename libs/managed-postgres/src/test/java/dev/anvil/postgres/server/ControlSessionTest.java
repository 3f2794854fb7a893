package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlSessionTest {
    @ParameterizedTest
    @CsvSource({"100, 100, true", "99, 100, false", "100, 99, false"})
    void aStandbyHasReachedAPositionThatItHasFlushedAndReplayed(long flushed, long replayed, boolean reached) {
        assertThat(new ControlSession.Progress(flushed, replayed, true, true).hasReached(100))
                .isEqualTo(reached);
    }
}
