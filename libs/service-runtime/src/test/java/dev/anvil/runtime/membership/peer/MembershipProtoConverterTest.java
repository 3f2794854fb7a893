package dev.anvil.runtime.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MembershipProtoConverterTest {
    @Test
    void viewContainsOnlyTheDrivesOfLostNodes() {
        DriveId drive = DriveId.create();
        Instant since = Instant.parse("2026-01-01T00:00:00Z");
        Node lost = Node.newBuilder()
                .setNodeId(NodeId.create().toString())
                .setRole(Role.ROLE_STORAGE)
                .setGrpcAddress("127.0.0.1:1")
                .setState(NodeState.NODE_STATE_LOST)
                .setSinceMillis(since.toEpochMilli())
                .addDrives(Drive.newBuilder().setDriveId(drive.toString()))
                .build();

        dev.anvil.runtime.membership.ClusterView view = MembershipProtoConverter.view(
                ClusterView.newBuilder().addNodes(lost).build());

        assertThat(view.nodes()).isEmpty();
        assertThat(view.lostSince()).containsExactly(Map.entry(drive, since));
    }
}
