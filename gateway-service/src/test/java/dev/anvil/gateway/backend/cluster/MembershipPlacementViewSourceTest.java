package dev.anvil.gateway.backend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MembershipPlacementViewSourceTest {
    private final MembershipPlacementViewSource views = new MembershipPlacementViewSource();
    private final DriveId drive = DriveId.create();

    private NodeView node(NodeState state, boolean writable, boolean readable) {
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("127.0.0.1", 1),
                "",
                state,
                Instant.EPOCH,
                List.of(new DriveView(drive, 100, 0, writable, readable)),
                false);
    }

    private DriveState stateOf(NodeView... nodes) {
        views.accept(ClusterView.of(1, false, List.of(nodes)));
        return views.current().drive(drive).orElseThrow().state();
    }

    @Test
    void lastOfThreeNodesAcceptsNoBlobsWhetherTheOthersAreDownLostOrUnknown() {
        NodeView last = nodeWithSixDrives();
        DriveId other = DriveId.create();
        List<NodeView> oneDown = List.of(last, node(NodeState.DOWN, true, true));
        ClusterView lost =
                ClusterView.of(1, false, List.of(last), Set.of(), Map.of(drive, Instant.EPOCH, other, Instant.EPOCH));
        NodeId second = NodeId.create();

        assertThat(placement(ClusterView.of(1, false, List.of(last)), 3).acceptsBlobs())
                .isFalse();
        assertThat(placement(ClusterView.of(1, false, oneDown), 3).acceptsBlobs())
                .isFalse();
        assertThat(placement(ClusterView.of(1, false, oneDown), 1).acceptsBlobs())
                .isTrue();
        assertThat(placement(lost.withLostNodes(Map.of(drive, second, other, NodeId.create())), 0)
                        .acceptsBlobs())
                .isFalse();
        assertThat(placement(lost.withLostNodes(Map.of(drive, second, other, second)), 0)
                        .acceptsBlobs())
                .isTrue();
    }

    @Test
    void isEmptyBeforeTheFirstView() {
        assertThat(views.current().defaultScheme()).isEmpty();
    }

    @Test
    void stateOfADriveFollowsFromItsNode() {
        assertThat(stateOf(node(NodeState.UP, true, true))).isEqualTo(DriveState.UP);
        assertThat(stateOf(node(NodeState.UP, false, true))).isEqualTo(DriveState.READ_ONLY);
        assertThat(stateOf(node(NodeState.UP, true, false))).isEqualTo(DriveState.DOWN);
        assertThat(stateOf(node(NodeState.SUSPECT, true, true))).isEqualTo(DriveState.SUSPECT);
        assertThat(stateOf(node(NodeState.SUSPECT, false, true))).isEqualTo(DriveState.READ_ONLY);
        assertThat(stateOf(node(NodeState.DRAINING, true, true))).isEqualTo(DriveState.DRAINING);
        assertThat(stateOf(node(NodeState.DOWN, true, true))).isEqualTo(DriveState.DOWN);
        assertThat(stateOf(node(NodeState.DECOMMISSIONED, true, true))).isEqualTo(DriveState.DECOMMISSIONED);
    }

    @Test
    void drainingNodeGetsNoShardsWhileItIsSuspect() {
        views.accept(ClusterView.of(1, false, List.of(node(NodeState.SUSPECT, true, true)))
                .withDraining(Set.of(drive)));

        assertThat(views.current().drive(drive).orElseThrow().state()).isEqualTo(DriveState.DRAINING);
    }

    @Test
    void eitherOfTwoNodesGetsEnoughShardsWhileTheViewOmitsTheThird() {
        List<NodeView> two = List.of(nodeWithSixDrives(), nodeWithSixDrives());
        ClusterView withLostNode = ClusterView.of(1, false, two, Set.of(), Map.of(drive, Instant.EPOCH));

        assertThat(schemeOf(ClusterView.of(1, false, two), 1)).isEqualTo("8+4");
        assertThat(schemeOf(ClusterView.of(1, false, two), 3)).isEqualTo("4+4");
        assertThat(schemeOf(withLostNode, 0)).isEqualTo("4+4");
        assertThat(schemeOf(withLostNode.withDraining(Set.of(drive)), 3)).isEqualTo("8+4");
    }

    @Test
    void drainOfAListedDriveDoesNotExplainTheMissingNode() {
        List<NodeView> two = List.of(nodeWithSixDrives(), nodeWithSixDrives());
        ClusterView view = ClusterView.of(1, false, two)
                .withDraining(Set.of(two.getFirst().drives().getFirst().id()));

        assertThat(schemeOf(view, 3)).isEqualTo("2+2");
    }

    private static String schemeOf(ClusterView view, int members) {
        return placement(view, members).schemeForWriting().orElseThrow().toString();
    }

    private static PlacementView placement(ClusterView view, int members) {
        MembershipPlacementViewSource source = new MembershipPlacementViewSource(() -> members);
        source.accept(view);
        return source.current();
    }

    private static NodeView nodeWithSixDrives() {
        List<DriveView> drives = Stream.generate(() -> new DriveView(DriveId.create(), 100, 0, true, true))
                .limit(6)
                .toList();
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("127.0.0.1", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                drives,
                false);
    }

    @Test
    void movedDriveBelongsToTheHealthyNode() {
        assertThat(stateOf(node(NodeState.DOWN, true, true), node(NodeState.UP, true, true)))
                .isEqualTo(DriveState.UP);
        assertThat(views.current().drives()).hasSize(1);
    }
}
