/**
 * Failure detection among the peers by gossip: every peer publishes about once a second its identity, its
 * registered services and the peers that it considers suspect. {@link dev.anvil.membership.gossip.FailureDetector} is
 * the state machine: it receives events and the time and returns the actions to take. It does no I/O and reads no
 * clock, so that a test can simulate two hundred peers.
 *
 * <p>This package does not depend on Spring, the network or protobuf types.
 */
@NullMarked
package dev.anvil.membership.gossip;

import org.jspecify.annotations.NullMarked;
