package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.v1.NodeState;
import dev.anvil.membership.v1.Role;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureToleranceTest {
    private static List<NodeInfo> nodes(int count, int drives, String state) {
        return IntStream.range(0, count)
                .mapToObj(number -> new NodeInfo(
                        "node-" + number,
                        "",
                        state,
                        List.of("storage"),
                        "10.0.0." + number,
                        "",
                        Instant.EPOCH,
                        drives,
                        0,
                        IntStream.range(0, drives)
                                .mapToObj(drive ->
                                        new NodeInfo.Drive(new UUID(number, drive).toString(), state, 1_000_000, 0))
                                .toList()))
                .toList();
    }

    @Test
    void countsTheDrivesAndNodesThatMayFail() {
        assertThat(FailureTolerance.of(nodes(6, 1, "up"))).contains(new FailureTolerance("4+2", 2, 2));
        assertThat(FailureTolerance.of(nodes(2, 6, "up"))).contains(new FailureTolerance("8+4", 4, 0));
    }

    @Test
    void drivesThatAreDownCountAndLostOnesDoNot() {
        assertThat(FailureTolerance.of(nodes(6, 1, "down"))).isPresent();
        assertThat(FailureTolerance.of(nodes(6, 1, "lost"))).isEmpty();
    }

    @Test
    void drivesThatNoOtherNodeReachesDoNotCount() {
        var view = dev.anvil.membership.v1.ClusterView.newBuilder();
        for (int number = 0; number < 6; number++) {
            view.addNodesBuilder()
                    .setNodeId("node-" + number)
                    .setRole(Role.ROLE_STORAGE)
                    .setState(NodeState.NODE_STATE_UP)
                    .setUnreachable(number >= 2)
                    .addDrivesBuilder()
                    .setDriveId(new UUID(number, 0).toString())
                    .setReadable(true)
                    .setWritable(true);
        }
        List<NodeInfo> nodes = ClusterInfo.of(view.build()).nodes();

        assertThat(nodes).filteredOn(NodeInfo::hasUnreachableDrives).hasSize(4);
        assertThat(FailureTolerance.of(nodes).map(FailureTolerance::drives)).contains(1);
    }
}
