package dev.anvil.gc.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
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

class HealthyDriveSelectorTest {
    @Test
    void drivesThatOtherNodesCannotReachComeLast() {
        DriveId held = DriveId.create();
        DriveId reachable = DriveId.create();
        DriveId unreachable = DriveId.create();
        ClusterView view = ClusterView.of(1, false, List.of(node(false, held, reachable), node(true, unreachable)));
        BlobLayout blob = new BlobLayout(BlobId.create(Instant.EPOCH), 1, RedundancyScheme.copies(2), 1_024, Map.of());

        assertThat(new HealthyDriveSelector(() -> view).candidates(blob, Set.of(held)))
                .containsExactly(reachable, unreachable);
    }

    private static NodeView node(boolean unreachable, DriveId... drives) {
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("node", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                Stream.of(drives)
                        .map(drive -> new DriveView(drive, 1_000, 0, true, true))
                        .toList(),
                unreachable);
    }
}
