package dev.anvil.libp2p.discovery;

import dev.anvil.libp2p.address.Multiaddr;

/**
 * Receives discovered addresses, each with its peer id. It is called for every announcement, possibly from several
 * threads, and must not block.
 */
@FunctionalInterface
public interface DiscoveryListener {
    void found(Multiaddr address);
}
