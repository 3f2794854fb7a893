package dev.anvil.libp2p.exchange;

import dev.anvil.libp2p.hostkey.PeerId;

/**
 * Answers requests. May block, since each request has a virtual thread of its own. If it throws, the peer gets no
 * reply.
 */
@FunctionalInterface
public interface ExchangeHandler {
    /**
     * An exception is logged with the id of the peer. Its message must not contain that id: a stranger can create any
     * number of ids, and the log suppresses only failures whose message repeats.
     */
    byte[] handle(PeerId peer, byte[] request);
}
