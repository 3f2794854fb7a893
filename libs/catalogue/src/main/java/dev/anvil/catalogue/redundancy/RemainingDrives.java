package dev.anvil.catalogue.redundancy;

import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The drives that are left when all drains have ended, and the schemes that they allow. Drives that are full, down or
 * lost count, so that only the request of an operator can make a scheme narrower.
 */
public final class RemainingDrives {
    private final Map<DriveView, NodeView> listed = new LinkedHashMap<>();
    private final int count;
    private final RedundancyScheme scheme;

    public RemainingDrives(ClusterView view) {
        Map<NodeId, Integer> perNode = new HashMap<>();
        for (NodeView node : view.nodes(NodeRole.STORAGE)) {
            for (DriveView drive : node.drives()) {
                // A drive that was moved may be listed for its former node, too.
                if (node.state() != NodeState.DECOMMISSIONED
                        && !view.draining().contains(drive.id())
                        && node.equals(view.nodesByDrive().get(drive.id()))) {
                    listed.put(drive, node);
                    perNode.merge(node.id(), 1, Integer::sum);
                }
            }
        }
        long lost = view.lostSince().keySet().stream()
                .filter(drive -> !view.draining().contains(drive))
                .count();
        count = listed.size() + (int) lost;
        RedundancyScheme widest = RedundancyScheme.forDrives(Math.max(1, count));
        // The view does not tell to which nodes the lost drives belong.
        scheme = lost > 0 ? widest : widest.forNodes(perNode.values());
    }

    /** Returns the drives with their nodes, without those of lost nodes. */
    public Map<DriveView, NodeView> listed() {
        return Collections.unmodifiableMap(listed);
    }

    public int count() {
        return count;
    }

    public RedundancyScheme scheme() {
        return scheme;
    }

    /** Returns the scheme that a drain gives a blob, which is never a wider one. */
    public RedundancyScheme schemeFor(RedundancyScheme present, boolean isSmall) {
        RedundancyScheme allowed = isSmall ? scheme.asCopies() : scheme;
        return count > 0 && allowed.shards() < present.shards() ? allowed : present;
    }
}
