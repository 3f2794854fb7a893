package dev.anvil.membership.peer;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.model.NodeId;
import java.util.UUID;

/** The node id of this member, which is derived from its key. */
public record KeyDerivedNodeId(NodeId node) {
    public static KeyDerivedNodeId of(PeerId peer) {
        return new KeyDerivedNodeId(new NodeId(UUID.nameUUIDFromBytes(peer.bytes())));
    }
}
