package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.drive.RolloutGate.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

class RolloutGateTest {
    private static final NodeId SELF = id(5);
    private static final String REPAIR = "Objects are being repaired.";

    private final List<NodeView> nodes = new ArrayList<>();

    @Test
    void asksTheOldestGatewayOnlyAfterAllHaveReachedTheNode() {
        RolloutGate gate = gate(Mode.STORAGE_ONLY);
        add(1, NodeRole.GATEWAY, NodeState.UP, false);
        add(2, NodeRole.GATEWAY, NodeState.UP, false);
        add(3, NodeRole.GATEWAY, NodeState.DOWN, false);

        assertThat(gate.confirmReach(id(1))).isFalse();
        assertThat(gate.health().getDetails().toString()).contains("node:2").doesNotContain("node:1", "node:3");
        assertThat(gate.confirmReach(id(2))).isFalse();
        assertThat(gate.confirmReach(id(1))).isTrue();
    }

    @Test
    void opensWhenNoObjectWaitsAndThenStaysOpen() {
        RolloutGate gate = gate(Mode.STORAGE_ONLY);
        add(7, NodeRole.STORAGE, NodeState.DOWN, false);

        gate.reportObstacle(REPAIR);
        assertThat(gate.health().getStatus()).isEqualTo(Status.UNKNOWN);

        gate.reportObstacle("");
        gate.reportObstacle(REPAIR);
        assertThat(gate.health().getStatus()).isEqualTo(Status.UP);
    }

    @Test
    void aNodeWithAGatewayWaitsForRepairsOnlyWhileAllOthersServeClients() {
        assertThat(opensBeside(7, NodeState.UP, false)).isFalse();
        assertThat(opensBeside(7, NodeState.DOWN, false)).isTrue();
        assertThat(opensBeside(7, NodeState.UP, true))
                .as("beside a younger node that starts")
                .isFalse();
        assertThat(opensBeside(3, NodeState.UP, true))
                .as("beside an older node that starts")
                .isTrue();
    }

    private boolean opensBeside(int number, NodeState state, boolean starting) {
        nodes.clear();
        add(number, NodeRole.STORAGE, state, starting);
        RolloutGate gate = gate(Mode.WITH_GATEWAY);
        gate.reportObstacle(REPAIR);
        return gate.isOpen();
    }

    private RolloutGate gate(Mode mode) {
        return new RolloutGate(SELF, mode, () -> ClusterView.of(1, false, nodes));
    }

    private void add(int number, NodeRole role, NodeState state, boolean starting) {
        nodes.add(new NodeView(
                id(number),
                role,
                new HostPort("node", number),
                "",
                state,
                Instant.EPOCH,
                List.of(),
                false,
                0,
                starting));
    }

    private static NodeId id(int second) {
        return new NodeId(TimeOrderedUuid.create(Instant.ofEpochSecond(second), 0, 0));
    }
}
