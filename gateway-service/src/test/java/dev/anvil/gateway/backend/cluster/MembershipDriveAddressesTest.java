package dev.anvil.gateway.backend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

final class MembershipDriveAddressesTest {
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 1);

    private final DriveId drive = DriveId.create();

    @Test
    void unavailableDrivesHaveAnAddress() {
        assertThat(seen(NodeState.UP, true).isUp(drive)).isTrue();
        assertThat(seen(NodeState.SUSPECT, true).isUp(drive)).isTrue();
        assertThat(seen(NodeState.SUSPECT, true).isSuspect(drive)).isTrue();
        assertThat(seen(NodeState.UP, true).isSuspect(drive)).isFalse();
        assertThat(seen(NodeState.DRAINING, true).isUp(drive)).isTrue();
        for (MembershipDriveAddresses drives : List.of(seen(NodeState.DOWN, true), seen(NodeState.UP, false))) {
            assertThat(drives.isUp(drive)).isFalse();
            assertThat(drives.addressOf(drive)).contains(ADDRESS);
        }
    }

    @Test
    void unknownDrivesHaveNoAddress() {
        MembershipDriveAddresses drives = seen(NodeState.UP, true);
        assertThat(drives.isUp(DriveId.create())).isFalse();
        assertThat(drives.addressOf(DriveId.create())).isEmpty();
    }

    private MembershipDriveAddresses seen(NodeState state, boolean readable) {
        NodeView node = new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                ADDRESS,
                "",
                state,
                Instant.EPOCH,
                List.of(new DriveView(drive, 100, 0, readable, readable)),
                false);
        ClusterView view = ClusterView.of(1, false, List.of(node));
        MembershipPlacementViewSource placement = new MembershipPlacementViewSource();
        placement.accept(view);
        return new MembershipDriveAddresses(() -> view, placement, "");
    }
}
