/**
 * The network between peers: a libp2p host that is subscribed to the topic {@code anvil-cluster}, and the conversion
 * of protobuf messages. The decisions are made in {@link dev.anvil.membership.gossip}.
 *
 * <p>Always: messages are exchanged only with peers that have proved knowledge of the cluster secret, and every message
 * that changes the state is signed with it.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Peers ignore and do not answer messages without the cluster secret, or with a changed bit (HeartbeatCodecTest,
 *       ClusterGossipIT).
 *   <li>Only peers can fetch the heartbeats of others (ClusterGossipIT).
 *   <li>Messages of peers outside the cluster change neither the view nor the memory that a peer needs
 *       (ClusterGossipIT, GossipIT, GrowingClusterIT).
 * </ul>
 */
@NullMarked
package dev.anvil.membership.peer;

import org.jspecify.annotations.NullMarked;
