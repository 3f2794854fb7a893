package dev.anvil.gc.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gc.LeasedTasks;
import dev.anvil.model.DriveId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrainTaskRequesterTest {
    private final Set<DriveId> draining = new HashSet<>();
    private final List<DriveId> requested = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private boolean unavailable;
    private final DrainTaskRequester schedule = new DrainTaskRequester(
            () -> draining,
            LeasedTasks.queue(drive -> {
                if (unavailable) {
                    throw new IllegalStateException("the queue is unavailable");
                }
                requested.add(DriveId.parse(drive));
            }),
            new DrainSettings(Duration.ofSeconds(2), Duration.ofMinutes(10), 1_000, 4),
            () -> now);

    @Test
    void requestsATaskAtOnceAndRepeatsItLater() {
        DriveId drive = DriveId.create();
        schedule.requestDueDrains();
        assertThat(requested).isEmpty();

        draining.add(drive);
        schedule.requestDueDrains();
        schedule.requestDueDrains();
        assertThat(requested).containsExactly(drive);

        now = now.plus(Duration.ofMinutes(10));
        schedule.requestDueDrains();
        assertThat(requested).containsExactly(drive, drive);
    }

    @Test
    void requestsATaskAtOnceWhenADriveIsDrainedAgain() {
        DriveId drive = DriveId.create();
        draining.add(drive);
        schedule.requestDueDrains();
        draining.clear();
        schedule.requestDueDrains();
        draining.add(drive);
        schedule.requestDueDrains();

        assertThat(requested).containsExactly(drive, drive);
    }

    @Test
    void repeatsTheRequestIfTheQueueIsUnavailable() {
        draining.add(DriveId.create());
        unavailable = true;
        assertThatThrownBy(schedule::requestDueDrains).hasMessage("the queue is unavailable");

        unavailable = false;
        schedule.requestDueDrains();
        assertThat(requested).hasSize(1);
    }
}
