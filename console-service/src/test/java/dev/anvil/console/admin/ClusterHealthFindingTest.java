package dev.anvil.console.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.ClusterInfo;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.RegisteredService;
import dev.anvil.client.SweepState;
import dev.anvil.client.TaskCounts;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterHealthFindingTest {
    private static final SweepState RUNNING = new SweepState(false, 1, 0, "");
    private static final TaskCounts IDLE = new TaskCounts(List.of(), 0);

    private static RegisteredService storage(String state, String driveState, long used) {
        return new RegisteredService(
                "id-" + state,
                "",
                "node-1",
                "storage",
                state,
                "host:1",
                "",
                Instant.EPOCH,
                List.of(new NodeInfo.Drive("drive-1", driveState, 100, used)));
    }

    private static List<ClusterHealthFinding> of(TaskCounts tasks, SweepState sweep, RegisteredService... services) {
        return ClusterHealthFinding.of(new ClusterInfo("", "r", List.of(services), List.of()), tasks, sweep, List.of());
    }

    @Test
    void healthyClusterHasNoFindings() {
        assertThat(of(IDLE, RUNNING, storage("up", "up", 50))).isEmpty();
    }

    @Test
    void findingsAreSortedBySeverity() {
        TaskCounts tasks = new TaskCounts(
                List.of(
                        new TaskCounts.Count("repair-blob", "running", 3),
                        new TaskCounts.Count("expire", "dead-letter", 1)),
                0);
        assertThat(of(
                        tasks,
                        new SweepState(true, 1, 2, "then"),
                        storage("up", "read-only", 90),
                        storage("down", "up", 90)))
                .extracting(ClusterHealthFinding::level)
                .containsExactly(
                        ClusterHealthFinding.Level.BAD,
                        ClusterHealthFinding.Level.BAD,
                        ClusterHealthFinding.Level.WARN,
                        ClusterHealthFinding.Level.WARN,
                        ClusterHealthFinding.Level.WARN,
                        ClusterHealthFinding.Level.INFO);
    }

    @Test
    void drivesThatNoOtherNodeReachesAreAFinding() {
        assertThat(of(IDLE, RUNNING, storage("up", "unreachable", 50)))
                .extracting(ClusterHealthFinding::title)
                .containsExactly("No other node reaches the drives of node host:1");
    }

    @Test
    void decommissionedNodeIsNoFinding() {
        assertThat(of(IDLE, RUNNING, storage("up", "up", 50), storage("decommissioned", "up", 100)))
                .isEmpty();
    }
}
