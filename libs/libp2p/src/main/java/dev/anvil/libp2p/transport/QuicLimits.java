package dev.anvil.libp2p.transport;

import java.time.Duration;

/**
 * Limits for the connections of one host.
 *
 * @param idleTimeout the time without packets from the peer after which a connection is lost
 * @param dialTimeout for one attempt at one address, including the handshake
 * @param negotiationTimeout for agreeing on the protocol of a new stream
 * @param connectionWindowBytes bytes sent by the peer and not yet read, over all streams
 * @param streamWindowBytes the same for one stream
 * @param maxStreams the number of streams that a peer may have open on one connection
 * @param maxConnections in both directions together
 * @param maxConnectionsPerAddress inbound connections of one IP address
 * @param maxHandshakes inbound handshakes that are not complete
 */
public record QuicLimits(
        Duration idleTimeout,
        Duration dialTimeout,
        Duration negotiationTimeout,
        int connectionWindowBytes,
        int streamWindowBytes,
        int maxStreams,
        int maxConnections,
        int maxConnectionsPerAddress,
        int maxHandshakes) {
    public static final QuicLimits DEFAULT = new QuicLimits(
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            256 << 10,
            64 << 10,
            64,
            1024,
            128,
            128);

    public QuicLimits {
        if (!idleTimeout.isPositive() || !dialTimeout.isPositive() || !negotiationTimeout.isPositive()) {
            throw new IllegalArgumentException("Timeouts of connections must be positive");
        }
        if (connectionWindowBytes < streamWindowBytes || streamWindowBytes < 1) {
            throw new IllegalArgumentException("The window of a connection must hold at least that of a stream");
        }
        if (maxStreams < 1 || maxConnections < 1 || maxConnectionsPerAddress < 1 || maxHandshakes < 1) {
            throw new IllegalArgumentException("Limits of connections must be at least one");
        }
    }
}
