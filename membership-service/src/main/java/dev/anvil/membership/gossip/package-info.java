/**
 * Failure detection among the peers by gossip: every peer publishes about once a second its identity, its
 * registered services and the peers that it considers suspect. {@link dev.anvil.membership.gossip.FailureDetector} is
 * the state machine: it receives events and the time and returns the actions to take. It does no I/O and reads no
 * clock, so that a test can simulate two hundred peers.
 *
 * <p>This package does not depend on Spring, the network or protobuf types.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>All peers reach the same view within a time limit: failed nodes are down, and running ones are not
 *       (ClusterSimulationTest, FailureDetectorTest).
 *   <li>A large cluster has a bounded number of heartbeats and neighbours per peer (ClusterSimulationTest).
 * </ul>
 */
@NullMarked
package dev.anvil.membership.gossip;

import org.jspecify.annotations.NullMarked;
