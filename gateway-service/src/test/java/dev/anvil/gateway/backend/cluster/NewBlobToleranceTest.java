package dev.anvil.gateway.backend.cluster;

import static dev.anvil.runtime.membership.NodeState.UP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NewBlobToleranceTest {
    @Test
    void oneNodeSurvivesDisksOnlyIfItsDrivesDoNotShareOne() {
        assertThat(tolerance(node(UP, "", 0))).contains(new Tolerance(2, 0, 0));
        assertThat(tolerance(node(UP, "", 7))).contains(Tolerance.NONE);
    }

    @Test
    void threeNodesSurviveOneOfThem() {
        assertThat(tolerance(node(UP, "a", 0), node(UP, "b", 0), node(UP, "c", 0)))
                .contains(new Tolerance(4, 1, 1));
    }

    @Test
    void drainingAndSuspectNodesDoNotCount() {
        for (NodeState state : List.of(NodeState.DRAINING, NodeState.SUSPECT)) {
            assertThat(tolerance(node(UP, "", 0), node(UP, "", 0), node(state, "", 0)))
                    .contains(new Tolerance(4, 0, 0));
        }
    }

    @Test
    void threeNodesInTwoZonesSurviveOneNode() {
        assertThat(tolerance(node(UP, "a", 0), node(UP, "a", 0), node(UP, "b", 0)))
                .contains(new Tolerance(4, 1, 0));
    }

    @Test
    void withoutWritableDrivesThereAreNoNewBlobs() {
        assertThat(tolerance()).isEmpty();
        assertThat(tolerance(node(NodeState.DRAINING, "", 0))).isEmpty();
    }

    private static Optional<Tolerance> tolerance(NodeView... nodes) {
        ClusterView view = ClusterView.of(1, false, List.of(nodes));
        MembershipPlacementViewSource placement = new MembershipPlacementViewSource();
        placement.accept(view);
        return NewBlobTolerance.of(placement.current(), DriveTopology.of(view));
    }

    private static NodeView node(NodeState state, String zone, long disk) {
        List<DriveView> drives = Stream.generate(() -> new DriveView(
                        DriveId.create(),
                        100,
                        0,
                        true,
                        true,
                        disk,
                        new DriveView.Space(100, 0),
                        DriveView.Details.NONE))
                .limit(6)
                .toList();
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("127.0.0.1", 1),
                zone,
                state,
                Instant.EPOCH,
                drives,
                false);
    }
}
