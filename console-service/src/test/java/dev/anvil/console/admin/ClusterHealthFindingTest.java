package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.ClusterInfo;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.RegisteredService;
import dev.anvil.client.SweepState;
import dev.anvil.client.TaskCounts;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Finding;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.Severity;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterHealthFindingTest {
    private static final SweepState RUNNING = new SweepState(false, 1, 0, "");
    private static final TaskCounts IDLE = new TaskCounts(List.of(), 0);

    private RedundancyReport redundancy = report("Survives the loss of 1 disk");

    private static RedundancyReport report(String summary, Finding... findings) {
        return new RedundancyReport(
                State.COMPLETE,
                RedundancyScheme.copies(2),
                1,
                0,
                0,
                summary,
                "",
                new StoredObjects(1, 0, 0, 0, 0, 0),
                new Repair(0, 0, 0),
                List.of(),
                LastBackup.NONE,
                List.of(findings));
    }

    private static RegisteredService storage(String state, String driveState, long used) {
        return new RegisteredService(
                UUID.randomUUID().toString(),
                "",
                "node-1",
                "storage",
                state,
                "host:1",
                "",
                Instant.EPOCH,
                List.of(new NodeInfo.Drive(
                        UUID.randomUUID().toString(),
                        "/data/drive-1",
                        "/dev/sdc",
                        UUID.randomUUID().toString(),
                        driveState,
                        driveState.equals("down") ? "Input/output error" : "",
                        100,
                        used,
                        100 - used)));
    }

    private List<ClusterHealthFinding> of(TaskCounts tasks, SweepState sweep, RegisteredService... services) {
        return ClusterHealthFinding.of(
                new ClusterInfo("", "r", List.of(services), List.of()),
                redundancy,
                tasks,
                sweep,
                TrafficTotals.of(List.of()));
    }

    @Test
    void healthyClusterHasNoFindings() {
        assertThat(of(IDLE, RUNNING, storage("up", "up", 50), storage("up", "up", 50)))
                .isEmpty();
    }

    @Test
    void workingDrivesAndAnEmptyQueueDoNotHideAnUnknownRedundancy() {
        redundancy = RedundancyReport.unknown(null, "The store does not answer.");
        assertThat(of(IDLE, RUNNING, storage("up", "up", 50), storage("up", "up", 50)))
                .extracting(finding -> finding.level() + ": " + finding.title())
                .containsExactly("WARN: The redundancy is unknown");
    }

    @Test
    void findingsAreSortedBySeverity() {
        redundancy = report("", new Finding(Severity.INFO, "Anvil runs on a single disk", ""));
        TaskCounts tasks = new TaskCounts(List.of(new TaskCounts.Count("expire", "dead-letter", 1)), 0);
        assertThat(of(
                        tasks,
                        new SweepState(true, 1, 2, "then"),
                        storage("up", "read-only", 90),
                        storage("down", "up", 90)))
                .extracting(ClusterHealthFinding::level)
                .containsExactly(
                        ClusterHealthFinding.Level.BAD,
                        ClusterHealthFinding.Level.BAD,
                        ClusterHealthFinding.Level.BAD,
                        ClusterHealthFinding.Level.WARN,
                        ClusterHealthFinding.Level.WARN,
                        ClusterHealthFinding.Level.INFO);
    }

    @Test
    void drivesThatNoOtherNodeReachesAreAFinding() {
        assertThat(of(IDLE, RUNNING, storage("up", "unreachable", 50)))
                .extracting(ClusterHealthFinding::title)
                .containsExactly("No other node reaches the drives of node node-1");
    }

    @Test
    void failedDriveIsNamedWithItsReasonAndTheRisk() {
        redundancy = report("One more failure loses data");
        assertThat(of(IDLE, RUNNING, storage("up", "down", 50), storage("suspect", "up", 0)))
                .filteredOn(finding -> finding.href().startsWith("/admin/cluster/drives/"))
                .extracting(finding -> finding.title() + ": " + finding.explanation())
                .containsExactly(
                        "Drive drive-1 of node-1 has failed: Input/output error. One more failure loses data.");
    }

    @Test
    void drainWithoutOtherDrivesIsAFinding() {
        TaskCounts waiting = new TaskCounts(List.of(new TaskCounts.Count("drain", "pending", 1)), 0);

        assertThat(of(waiting, RUNNING, storage("draining", "up", 50)))
                .extracting(ClusterHealthFinding::title)
                .contains("The drain of node node-1 cannot finish");
    }

    @Test
    void decommissionedNodeIsNoFinding() {
        assertThat(of(
                        IDLE,
                        RUNNING,
                        storage("up", "up", 50),
                        storage("up", "up", 50),
                        storage("decommissioned", "up", 100)))
                .isEmpty();
    }
}
