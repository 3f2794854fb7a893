/**
 * Authenticated QUIC connections: sockets, handshakes and streams. Reports established and lost connections;
 * {@code host} decides which of them to keep.
 *
 * <p>Always: a remote address is verified by a retry token before memory is used for it; connections, handshakes,
 * streams and windows have limits; all events of a connection are handled on one event loop.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The TLS handshake of a peer runs on the event loop of its connection, because other threads could use its
 *       native memory after it was freed (QuicTransportTest).
 * </ul>
 */
@NullMarked
package dev.anvil.libp2p.transport;

import org.jspecify.annotations.NullMarked;
