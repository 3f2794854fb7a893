package dev.anvil.libp2p.host;

import dev.anvil.libp2p.hostkey.PeerId;

/**
 * Receives the connection events of peers, in order and one at a time. Must not block, because it would delay other
 * listeners.
 */
public interface PeerListener {
    /** Called when the first connection to a peer is established. */
    default void connected(PeerId peer) {}

    /** Called when the last connection to a peer is lost. */
    void disconnected(PeerId peer, String reason);
}
