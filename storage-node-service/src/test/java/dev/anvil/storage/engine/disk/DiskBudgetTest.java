package dev.anvil.storage.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.Urgency;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskBudgetTest {
    private static final long MILLISECOND = 1_000_000;

    private long now = Duration.ofDays(1).toNanos();
    private final DiskBudget budget = new DiskBudget(() -> now, this::sleep);
    private long longestWait;
    private int callsPerMillisOfWaiting;
    private long clientCalls;

    @ParameterizedTest
    @CsvSource({"BACKGROUND, 1", "BACKGROUND, 700", "REPAIR, 8"})
    void idleDiskIsUsedFully(Urgency urgency, long stepMillis) {
        assertThat(percentFor(urgency, stepMillis)).isEqualTo(100);
        assertThat(longestWait).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "CLIENT, BACKGROUND, 1, 10",
        "CLIENT, BACKGROUND, 60, 10",
        "CLIENT, BACKGROUND, 200, 10",
        "REPAIR, BACKGROUND, 8, 10",
        "CLIENT, REPAIR, 1, 50",
        "CLIENT, REPAIR, 60, 50",
        "CLIENT, RESCUE, 8, 100",
        "BACKGROUND, REPAIR, 8, 100",
        "REPAIR, CLIENT, 8, 100"
    })
    void shareOfABusyDiskDoesNotDependOnItsSpeed(Urgency busy, Urgency urgency, long stepMillis, long percent) {
        try (var _ = budget.use(busy)) {
            assertThat(percentFor(urgency, stepMillis)).isBetween(percent - 2, percent + 1);
        }
        assertThat(percentFor(urgency, stepMillis)).isGreaterThan(98);
    }

    @ParameterizedTest
    @CsvSource({"0, 50", "1, 50", "4, 66", "7, 90", "10, 90"})
    void repairsGetMoreTimeAsLongAsClientsKeepHalfOfTheirRate(int callsPerRepairStep, long percent) {
        callsPerMillisOfWaiting = 1;
        long began = now;
        try (var _ = budget.use(Urgency.CLIENT)) {
            for (int i = 0; i < 10_000; i++) {
                try (var _ = budget.use(Urgency.REPAIR)) {
                    now += 10 * MILLISECOND;
                    completeClientCalls(callsPerRepairStep);
                }
            }
        }

        long millis = (now - began) / MILLISECOND;
        assertThat(100 * 100_000 / millis).isBetween(percent - 3, percent + 3);
        assertThat(100 * clientCalls / millis).isGreaterThanOrEqualTo(49);
    }

    @Test
    void fewFastRequestsHardlyDelayRepairs() {
        long began = now;
        for (int i = 0; i < 1_000; i++) {
            step(Urgency.CLIENT, 0);
            step(Urgency.REPAIR, 20);
        }
        assertThat(Duration.ofNanos(now - began)).isLessThan(Duration.ofSeconds(23));
    }

    @ParameterizedTest
    @CsvSource({"20, 100", "1, 920"})
    void backgroundWorkYieldsToClientsThatNeedNoDiskTime(int requestsPerSecond, long allowedMillis) {
        for (int i = 0; i < requestsPerSecond; i++) {
            step(Urgency.CLIENT, 0);
            now += 1_000 * MILLISECOND / requestsPerSecond;
        }
        step(Urgency.BACKGROUND, allowedMillis - 10);
        step(Urgency.BACKGROUND, 20);
        assertThat(longestWait).isZero();
        step(Urgency.BACKGROUND, 1);
        assertThat(longestWait).isPositive();
    }

    @Test
    void callsGetATurnEveryThreeSecondsWhateverOthersHaveSpent() {
        try (var _ = budget.use(Urgency.CLIENT);
                var _ = budget.use(Urgency.BACKGROUND)) {
            assertThat(percentFor(Urgency.BACKGROUND, 1)).isPositive();
            assertThat(Duration.ofNanos(longestWait)).isLessThanOrEqualTo(Duration.ofSeconds(3));
        }
    }

    @Test
    void loadShowsTheQueueAndTheLatencyOfClients() {
        try (var _ = budget.use(Urgency.CLIENT);
                var _ = budget.use(Urgency.REPAIR)) {
            now += 8 * MILLISECOND;
            assertThat(budget.load().queue()).isEqualTo(2);
        }
        assertThat(budget.load().accesses()).isOne();
        percentFor(Urgency.CLIENT, 8);
        step(Urgency.BACKGROUND, 60_000);
        assertThat(budget.load().latency().toMillis()).isBetween(7L, 8L);
        assertThat(budget.load().idle()).isGreaterThan(Duration.ofSeconds(59));
    }

    private void sleep(long nanos) {
        now += Math.min(nanos, MILLISECOND);
        completeClientCalls(callsPerMillisOfWaiting);
    }

    private void completeClientCalls(int calls) {
        for (int i = 0; i < calls; i++) {
            step(Urgency.CLIENT, 0);
            clientCalls++;
        }
    }

    private long percentFor(Urgency urgency, long stepMillis) {
        long began = now;
        long worked = 0;
        while (now - began < Duration.ofMinutes(5).toNanos()) {
            step(urgency, stepMillis);
            worked += stepMillis * MILLISECOND;
        }
        return 100 * worked / (now - began);
    }

    private void step(Urgency urgency, long millis) {
        long asked = now;
        try (var _ = budget.use(urgency)) {
            longestWait = Math.max(longestWait, now - asked);
            now += millis * MILLISECOND;
        }
    }
}
