package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyPacerTest {
    private static final long BYTES_PER_STEP = 10_000_000;
    private static final int STEPS = 6_000;
    private static final long TOTAL = STEPS * BYTES_PER_STEP;

    private final List<String> reports = new ArrayList<>();
    private Duration elapsed = Duration.ZERO;

    @Test
    void aCopyFromAnIdlePrimaryNeverPauses() {
        copy(10, 0, TOTAL);

        assertThat(elapsed).hasMinutes(10);
    }

    @Test
    void aCopyLeavesClientsFourFifthsOfTheTimeAndPredictsItsEnd() {
        copy(1_000, 1_000_000, TOTAL);

        assertThat(elapsed).isBetween(Duration.ofMinutes(50), Duration.ofMinutes(60));
        assertThat(reports.get(reports.size() / 2)).matches(".+B of .+B, about (29|30) min left");
    }

    @Test
    void pausesDoNotCostTheLogThatTheCopyNeeds() {
        copy(1_000, 5_000_000, TOTAL / 10);

        assertThat(elapsed.toSeconds() * 5_000_000).isLessThan(TOTAL / 10);
    }

    @Test
    void pausesDoNotDoubleTheSizeOfTheCopy() {
        copy(1_000, 20_000_000, 10 * TOTAL);

        assertThat(elapsed.toSeconds() * 20_000_000).isLessThan(TOTAL / 2);
    }

    private void copy(int transactionsPerSecond, long logPerSecond, long keptLog) {
        CopyPacer pacer = new CopyPacer(
                TOTAL,
                keptLog,
                () -> TOTAL + elapsed.toSeconds() * logPerSecond,
                () -> elapsed.toSeconds() * transactionsPerSecond,
                reports::add);
        for (int step = 1; step <= STEPS; step++) {
            elapsed = elapsed.plusMillis(100);
            elapsed = elapsed.plus(pacer.pauseAfter(step * BYTES_PER_STEP, elapsed));
        }
    }
}
