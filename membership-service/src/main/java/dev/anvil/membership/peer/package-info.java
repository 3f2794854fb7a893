/**
 * The network between peers: a libp2p host that is subscribed to the topic {@code anvil-cluster}, and the conversion
 * of protobuf messages. The decisions are made in {@link dev.anvil.membership.gossip}.
 *
 * <p>Always: messages are exchanged only with peers that have proved knowledge of the cluster secret, and every message
 * that changes the state is signed with it.
 */
@NullMarked
package dev.anvil.membership.peer;

import org.jspecify.annotations.NullMarked;
