package dev.anvil.runtime.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GcOverheadDetectorTest {
    private final GcOverheadDetector overhead = new GcOverheadDetector(0, 0, 0);
    private long nowMillis;
    private long fullMillis;
    private long youngMillis;

    /** Adds a full collection, and the time in which the program ran after it. */
    private boolean collects(long full, long program) {
        fullMillis += full;
        nowMillis += full + program;
        return sample();
    }

    private boolean sample() {
        return overhead.isExcessive(TimeUnit.MILLISECONDS.toNanos(nowMillis), fullMillis, youngMillis);
    }

    @Test
    void fullHeapIsNoticedWithinTenSeconds() {
        while (!collects(490, 10)) {
            assertThat(nowMillis).isLessThan(10_000);
        }
        assertThat(nowMillis).isGreaterThan(7_000);
    }

    @Test
    void slowCollectionsOfALargeHeapAreNoticed() {
        for (int collection = 1; !collects(4_000, 50); collection++) {
            assertThat(collection).isLessThan(6);
        }
    }

    @Test
    void processThatStillWorksContinues() {
        for (int second = 0; second < 3_600; second++) {
            assertThat(collects(600, 400)).isFalse();
        }
    }

    @Test
    void singleLongCollectionIsNoReason() {
        assertThat(collects(60_000, 10)).as("a heap that was swapped out").isFalse();
        assertThat(collects(2_000, 500)).isFalse();
        assertThat(collects(60_000, 10)).isFalse();
    }

    @Test
    void suspendedProcessContinues() {
        assertThat(collects(3_000, 10)).isFalse();
        assertThat(collects(3_000, 10)).isFalse();
        assertThat(collects(0, 3_600_000)).as("suspended while the program ran").isFalse();
        assertThat(collects(3_000, 10)).isFalse();
        assertThat(collects(3_600_000, 10)).as("suspended during a collection").isFalse();
    }

    @Test
    void youngCollectionsAreNoReason() {
        for (int second = 0; second < 60; second++) {
            youngMillis += 1_000;
            nowMillis += 1_000;
            assertThat(sample()).isFalse();
        }
    }
}
