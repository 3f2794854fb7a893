package dev.anvil.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementViewTest {
    @Test
    void putNeedsTwoCopiesWhileOneOfThreeNodesIsMissingFromTheView() {
        PlacementView view = new PlacementView(List.of(node(DriveState.UP), node(DriveState.UP)), 1);

        assertThat(view.schemeForWriting()).contains(RedundancyScheme.copies(3));
        assertThat(view.acceptsBlobs()).isTrue();
        assertThat(new PlacementView(List.of(node(DriveState.UP), node(DriveState.DOWN)), 1).acceptsBlobs())
                .isFalse();
    }

    private static PlacementDrive node(DriveState state) {
        return new PlacementDrive(DriveId.create(), NodeId.create(), "", 1 << 30, state);
    }
}
