package dev.anvil.runtime.membership;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.HostPort;
import java.util.List;

/**
 * The announcement of a service. The address is one that others can reach, never a wildcard.
 *
 * @param starting whether this storage node waits for the gateways to confirm its start
 */
public record NodeAnnouncement(
        NodeId id, NodeRole role, HostPort address, String zone, List<DriveView> drives, boolean starting) {
    public NodeAnnouncement {
        drives = List.copyOf(drives);
        if (address.host().equals("0.0.0.0") || address.host().equals("::")) {
            throw new IllegalArgumentException(address + " is a wildcard address, which other nodes cannot"
                    + " reach: set PUBLIC_GRPC_ADDR to an address of this node");
        }
    }

    public NodeAnnouncement(NodeId id, NodeRole role, HostPort address, String zone, List<DriveView> drives) {
        this(id, role, address, zone, drives, false);
    }
}
