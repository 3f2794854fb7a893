package dev.anvil.runtime.membership;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;

/**
 * A node in the view.
 *
 * @param unreachable whether other peers have tested the address of this storage node, and none reached it
 */
public record NodeView(
        NodeId id,
        NodeRole role,
        HostPort address,
        String zone,
        NodeState state,
        Instant since,
        List<DriveView> drives,
        boolean unreachable) {
    public NodeView {
        drives = List.copyOf(drives);
    }
}
