/**
 * Blocking connections between services, which carry the content of long shards (ADR 78).
 *
 * <p>They share the ports of gRPC. A client begins with four bytes of its own, upon which the port detaches the socket
 * from Netty and gives it to the {@link dev.anvil.runtime.socket.SocketAcceptor}. Both ends then shake hands with the
 * cluster's mutual TLS, if the port uses it, and the client proves that it knows the cluster secret. A trial
 * of the size of a unit in each direction completes the handshake.
 */
@NullMarked
package dev.anvil.runtime.socket;

import org.jspecify.annotations.NullMarked;
