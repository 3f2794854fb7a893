package dev.anvil.gc.drain;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * The drives that an operator wants to drain, according to membership. The shards of those that are down are
 * reconstructed.
 */
@Component
final class DrainingDrives implements Supplier<Set<DriveId>> {
    private final Supplier<ClusterView> views;

    DrainingDrives(Supplier<ClusterView> views) {
        this.views = views;
    }

    @Override
    public Set<DriveId> get() {
        ClusterView view = views.get();
        Stream<DriveId> ofNodes = view.nodes(NodeRole.STORAGE).stream()
                .filter(DrainingDrives::mustBeDrained)
                .flatMap(node -> node.drives().stream()
                        .map(DriveView::id)
                        // A drive that was moved belongs to its new node.
                        .filter(drive -> view.nodeOf(drive).filter(node::equals).isPresent()));
        return Stream.concat(ofNodes, view.draining().stream()).collect(Collectors.toSet());
    }

    private static boolean mustBeDrained(NodeView node) {
        return node.state() == NodeState.DRAINING || node.state() == NodeState.DECOMMISSIONED;
    }
}
