package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.DriveId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class HedgingTest {
    @Test
    void hedgeDelayFollowsTheMeasuredLatency() {
        HedgeDelay delay = new HedgeDelay(Duration.ofMillis(20), Duration.ofMillis(500));
        assertThat(delay.nanos(1)).isEqualTo(Duration.ofMillis(500).toNanos());
        for (int i = 0; i < 1000; i++) {
            delay.addSample(Duration.ofMillis(1).toNanos());
        }
        assertThat(delay.nanos(1)).isEqualTo(Duration.ofMillis(20).toNanos());
        assertThat(delay.nanos(8))
                .as("delay for a part")
                .isEqualTo(Duration.ofMillis(160).toNanos());
        assertThat(delay.nanos(32))
                .as("delay for a long read")
                .isEqualTo(Duration.ofMillis(500).toNanos());
        for (int i = 0; i < 10_000; i++) {
            delay.addSample(Duration.ofMillis(i % 100 == 0 ? 5000 : 30).toNanos());
        }
        assertThat(delay.nanos(1)).isEqualTo(Duration.ofMillis(90).toNanos());
        for (int i = 0; i < 1000; i++) {
            delay.addSample(Duration.ofSeconds(2).toNanos());
        }
        assertThat(delay.nanos(1)).isEqualTo(Duration.ofMillis(500).toNanos());
    }

    @Test
    void hedgeBudgetGrowsWithUnitsThatArriveInTime() {
        HedgeBudget budget = new HedgeBudget();
        int granted = 0;
        while (granted < 10_000 && budget.tryAcquire(1)) {
            granted++;
        }
        assertThat(granted)
                .as("initial budget for the reads of a hanging drive")
                .isBetween(256, 400);
        for (int i = 0; i < 1_000; i++) {
            budget.onUnitInTime();
        }
        assertThat(budget.tryAcquire(100))
                .as("budget of a tenth of the units that arrived in time")
                .isTrue();
        await("the budget grows with time").until(() -> budget.tryAcquire(4));
    }

    @Test
    void slowDriveIsAvoidedUntilItRecovers() {
        SlowDriveTracker slow = new SlowDriveTracker();
        DriveId drive = DriveId.create();
        assertThat(slow.mayBePreferred(drive)).isTrue();
        slow.onSlowRead(drive);
        assertThat(slow.mayBePreferred(drive)).isFalse();
        assertThat(slow.mayBePreferred(DriveId.create())).isTrue();
        slow.onUnitInTime(drive);
        assertThat(slow.mayBePreferred(drive)).isTrue();
    }

    @Test
    void concurrentSlowReadsIncreaseThePauseOnce() {
        SlowDriveTracker slow = new SlowDriveTracker();
        DriveId drive = DriveId.create();
        for (int i = 0; i < 100; i++) {
            slow.onSlowRead(drive);
        }
        assertThat(slow.mayBePreferred(drive)).isFalse();
        // The pause is one second. If each read had doubled it, it would be a minute.
        await().atMost(Duration.ofSeconds(15)).until(() -> slow.mayBePreferred(drive));
        assertThat(slow.mayBePreferred(drive))
                .as("only one read tries the drive")
                .isFalse();
    }

    @Test
    void computesStripesAndUnitsFromTheLength() {
        StripeLayout stripes = new StripeLayout(10_000, 4, 1000);
        assertThat(stripes.count()).isEqualTo(3);
        assertThat(stripes.unitLength(0)).isEqualTo(1000);
        assertThat(stripes.bytesIn(2)).isEqualTo(2000);
        assertThat(stripes.unitLength(2)).isEqualTo(500);
        assertThat(stripes.stripeAt(7_999)).isEqualTo(1);
        assertThat(new StripeLayout(0, 4, 1000).count()).isZero();
        assertThat(new StripeLayout(1, 4, 1000).unitLength(0)).isEqualTo(1);
        assertThat(new StripeLayout(5L << 40, 4, 256 * 1024).count()).isEqualTo(5 << 20);
    }
}
