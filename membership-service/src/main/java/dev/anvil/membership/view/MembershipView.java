package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes that one peer knows, ordered by node id.
 *
 * @param version increases with every change
 * @param givenUp the drives of decommissioned nodes, including forgotten ones
 * @param draining the drives that are drained, singly or with their nodes
 * @param settling whether the peer has just started and may not know all nodes yet; receivers keep an older view
 * meanwhile
 */
public record MembershipView(
        long version,
        List<NodeEntry> entries,
        boolean settling,
        Set<DriveId> givenUp,
        Set<DriveId> draining,
        Map<DriveId, Instant> maintenanceUntil) {
    public MembershipView {
        givenUp = Set.copyOf(givenUp);
        draining = Set.copyOf(draining);
        maintenanceUntil = Map.copyOf(maintenanceUntil);
        entries = List.copyOf(entries);
    }

    public long count(NodeRole role, NodeState state) {
        return entries.stream()
                .filter(entry -> entry.state() == state && entry.announcement().role() == role)
                .count();
    }
}
