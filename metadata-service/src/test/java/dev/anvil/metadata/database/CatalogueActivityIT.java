package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.rpc.RunningService;
import dev.anvil.model.DailyWindow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class CatalogueActivityIT {
    @Test
    void workIsResumedByACommitAndByTheWindow() {
        CatalogueActivity activity =
                new CatalogueActivity(RunningService.shared().bean(RegionalDatabase.class), InstantSource.system());
        assertThat(activity.isIdle()).isFalse();
        Instant window = DailyWindow.LOCAL.next(Instant.parse("2030-01-01T00:00:00Z"), Duration.ofDays(1));

        assertThat(activity.isIdle("1:1:", window.minus(Duration.ofHours(9)))).isFalse();
        assertThat(activity.isIdle("1:1:", window.minus(Duration.ofHours(8)))).isTrue();
        assertThat(activity.isIdle("2:2:", window.minus(Duration.ofHours(7)))).isFalse();
        assertThat(activity.isIdle("2:2:", window.minusSeconds(1))).isTrue();
        assertThat(activity.isIdle("2:2:", window.plusSeconds(1))).isFalse();
        assertThat(activity.isIdle("2:2:", window.plus(Duration.ofHours(1)))).isTrue();
    }
}
