package dev.anvil.gc.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CensusDriverTest {
    private static final Duration ABSENCE = Duration.ofMinutes(30);

    private final List<DriveId> available = new ArrayList<>();
    private final Set<DriveId> failed = new HashSet<>();
    private final Set<DriveId> inMaintenance = new HashSet<>();
    private final Set<DriveId> loading = new HashSet<>();
    private final Set<DriveId> declaredLost = new HashSet<>();
    private final Map<DriveId, Instant> lostSince = new HashMap<>();
    private final Map<DriveId, DriveId> replaced = new HashMap<>();
    private final List<Set<DriveId>> drivesInUse = new ArrayList<>();
    private final FakeCensus census = new FakeCensus();
    private NodeState nodeState = NodeState.UP;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final LostDriveDetector lostDrives =
            new LostDriveDetector(this::view, declaredLost::contains, ABSENCE, () -> now);
    private final CensusDriver driver =
            new CensusDriver(census.channel, lostDrives, drivesInUse::add, this::view, NodeId.create());

    @Test
    void absentDriveIsLostAfterADelayEvenIfOnlyBlobsRememberIt() {
        drives(6);
        DriveId forgotten = DriveId.create();
        census.needed.add(forgotten);
        driver.run();
        assertThat(lostAfter(Duration.ZERO)).isEmpty();
        assertThat(lostAfter(ABSENCE)).isEmpty();
        assertThat(lostAfter(Duration.ofSeconds(1))).containsExactly(forgotten);
    }

    @Test
    void driveInMaintenanceIsMissingButNotLostUntilThatEnds() {
        List<DriveId> six = drives(6);
        failed.addAll(six.subList(0, 2));
        inMaintenance.add(six.get(0));
        driver.run();

        assertThat(lostAfter(ABSENCE.multipliedBy(2))).containsExactly(six.get(1));
        assertThat(census.reports.getLast().readable()).hasSize(4);
        inMaintenance.clear();
        assertThat(lostAfter(Duration.ZERO)).contains(six.get(0));
    }

    @Test
    void returnOfADriveResetsTheDelay() {
        DriveId wavering = drives(6).getFirst();
        failed.add(wavering);
        driver.run();
        failed.clear();
        assertThat(lostAfter(ABSENCE.minusSeconds(1))).isEmpty();
        failed.add(wavering);
        assertThat(lostAfter(Duration.ofSeconds(10))).isEmpty();
    }

    @Test
    void loadingDriveIsNeitherReadableNorLostUntilItStopsLoading() {
        DriveId drive = drives(6).getFirst();
        failed.add(drive);
        loading.add(drive);
        driver.run();
        assertThat(lostAfter(ABSENCE.multipliedBy(10))).isEmpty();
        assertThat(census.reports.getLast().byId()).doesNotContainKey(drive);

        loading.clear();
        assertThat(lostAfter(Duration.ZERO)).containsExactly(drive);
    }

    @Test
    void driveThatWasLoadingWhenItsNodeFailedIsLost() {
        DriveId drive = drives(6).getFirst();
        failed.add(drive);
        loading.add(drive);
        nodeState = NodeState.DOWN;
        driver.run();
        assertThat(lostAfter(ABSENCE.plusSeconds(1))).contains(drive);
    }

    /** The cluster view omits a node that has been silent for ten minutes. */
    @Test
    void newWorkerCountsTheAbsenceFromTheLossOfTheNode() {
        drives(6);
        DriveId drive = DriveId.create();
        lostSince.put(drive, now.minus(Duration.ofMinutes(10)));
        assertThat(lostAfter(Duration.ZERO)).isEmpty();
        assertThat(lostAfter(Duration.ofMinutes(21))).containsExactly(drive);
    }

    @Test
    void replacedAndDecommissionedDrivesAreLostAtOnce() {
        List<DriveId> six = drives(6);
        DriveId former = DriveId.create();
        replaced.put(six.get(0), former);
        failed.add(six.get(1));
        declaredLost.add(six.get(1));
        assertThat(lostAfter(Duration.ZERO)).containsExactlyInAnyOrder(former, six.get(1));
    }

    @Test
    void driveThatWasMovedToAnotherFolderIsNotLost() {
        List<DriveId> six = drives(6);
        replaced.put(six.getLast(), six.getFirst());
        assertThat(lostDrives.lost()).isEmpty();
    }

    @Test
    void restartedWorkerDoesNotWaitAgainForALostDrive() {
        DriveId drive = drives(6).getFirst();
        failed.add(drive);
        census.lost.add(drive);
        driver.run();
        assertThat(lostDrives.isLost(drive)).isTrue();
        failed.clear();
        assertThat(lostDrives.isLost(drive)).isFalse();
    }

    @Test
    void nothingIsCountedBeforeTheFirstView() {
        driver.run();
        assertThat(census.reports).isEmpty();
    }

    @Test
    void everyChangeOfTheDrivesIsReportedAtOnce() {
        drives(6);
        for (NodeState state : List.of(NodeState.UP, NodeState.UP, NodeState.SUSPECT, NodeState.UP)) {
            nodeState = state;
            driver.run();
        }
        assertThat(census.reports)
                .extracting(report -> report.readable().getFirst().writable())
                .containsExactly(true, false, true);
    }

    @Test
    void lostDriveIsReleasedOnlyWhenACompleteCountFindsNoShardOnIt() {
        List<DriveId> six = drives(6);
        DriveId drive = DriveId.create();
        lostSince.put(drive, now);
        declaredLost.add(drive);
        census.idle = false;
        driver.run();
        census.complete = true;
        census.needed.add(drive);
        driver.run();
        assertThat(drivesInUse).isEmpty();
        census.needed.clear();
        driver.run();
        driver.run();
        assertThat(drivesInUse).containsExactly(Set.copyOf(six));
    }

    private Set<DriveId> lostAfter(Duration time) {
        now = now.plus(time);
        driver.run();
        return census.lost;
    }

    private List<DriveId> drives(int count) {
        for (int i = 0; i < count; i++) {
            available.add(DriveId.create());
        }
        return List.copyOf(available);
    }

    private ClusterView view() {
        if (available.isEmpty()) {
            return ClusterView.EMPTY;
        }
        List<DriveView> drives = available.stream()
                .map(id -> new DriveView(
                        id,
                        1 << 30,
                        0,
                        !failed.contains(id),
                        !failed.contains(id),
                        DriveView.UNKNOWN_DISK,
                        new DriveView.Space(1 << 30, 0),
                        new DriveView.Details("", "", "", Optional.ofNullable(replaced.get(id)), loading.contains(id))))
                .toList();
        NodeView node = new NodeView(
                NodeId.create(), NodeRole.STORAGE, new HostPort("127.0.0.1", 1), "", nodeState, now, drives, false);
        return ClusterView.of(1, false, List.of(node), Set.of(), lostSince).withMaintenance(inMaintenance);
    }
}
