package dev.anvil.runtime.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ViewAssemblerTest {
    private final ViewAssembler assembler = new ViewAssembler();

    @Test
    void changesAddReplaceAndRemoveNodes() {
        Node down = node(3).toBuilder().setState(NodeState.NODE_STATE_DOWN).build();
        var expected =
                MembershipProtoConverter.view(view(2, node(1), node(2), down).build());
        assembler.apply(view(1, node(2), node(3), node(4)).build());

        assertThat(assembler.apply(view(2, node(1), down)
                        .setChangesOnly(true)
                        .addRemovedNodeIds(node(4).getNodeId())
                        .build()))
                .isEqualTo(expected);
        assertThat(assembler.apply(view(2).setChangesOnly(true).build())).isEqualTo(expected);
    }

    @Test
    void completeViewReplacesAllNodes() {
        assembler.apply(view(1, node(1), node(2)).build());

        assertThat(assembler.apply(view(2, node(3)).build()).nodes()).hasSize(1);
    }

    private static ClusterView.Builder view(long version, Node... nodes) {
        return ClusterView.newBuilder().setVersion(version).addAllNodes(List.of(nodes));
    }

    private static Node node(int number) {
        return Node.newBuilder()
                .setNodeId(new UUID(1, number).toString())
                .setRole(Role.ROLE_GATEWAY)
                .setGrpcAddress("127.0.0.1:1")
                .setState(NodeState.NODE_STATE_UP)
                .build();
    }
}
