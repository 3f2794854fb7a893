package dev.anvil.membership.peer;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.model.NodeId;
import java.util.UUID;

/** The node id of this peer, which is derived from its key. */
public record OwnNodeId(NodeId node) {
    public static OwnNodeId of(PeerId peer) {
        return new OwnNodeId(new NodeId(UUID.nameUUIDFromBytes(peer.bytes())));
    }
}
