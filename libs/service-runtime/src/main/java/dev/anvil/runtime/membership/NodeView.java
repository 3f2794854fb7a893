package dev.anvil.runtime.membership;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;

/**
 * A node in the view.
 *
 * @param unreachable whether other peers have tested the address of this storage node, and none reached it
 * @param missingLinks the number of peers that its membership peer hears only through others
 * @param starting whether this storage node waits for the gateways to confirm its start
 */
public record NodeView(
        NodeId id,
        NodeRole role,
        HostPort address,
        String zone,
        NodeState state,
        Instant since,
        List<DriveView> drives,
        boolean unreachable,
        int missingLinks,
        boolean starting) {
    public NodeView {
        drives = List.copyOf(drives);
    }

    public NodeView(
            NodeId id,
            NodeRole role,
            HostPort address,
            String zone,
            NodeState state,
            Instant since,
            List<DriveView> drives,
            boolean unreachable) {
        this(id, role, address, zone, state, since, drives, unreachable, 0, false);
    }
}
