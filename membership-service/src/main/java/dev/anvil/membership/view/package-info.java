/**
 * The view: the nodes of the cluster, their drives and their states. {@link RegistryState} is the state
 * machine: it receives events and the time, does no I/O and reads no clock, so that a run can be replayed. {@link
 * NodeRegistry} makes it thread-safe and notifies watchers of new views. {@link MembershipView} is immutable,
 * and its version only increases, even over restarts.
 *
 * <p>This package does not depend on Spring or gRPC. Its input comes from the streams of services ({@code rpc}) and
 * from other peers by gossip ({@code peer}).
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Announced maintenance holds back only the repairs for its own node, for at most three days, and does not raise
 *       the reported redundancy (RegistryStateTest, CensusDriverTest, CensusIT, MissingDriveCommandsIT).
 *   <li>Two running nodes with the same identity, or with the same drive, are refused, and announcements never go back
 *       in time (RegistryStateTest, FailureDetectorTest, MembershipServiceIT).
 * </ul>
 */
@NullMarked
package dev.anvil.membership.view;

import org.jspecify.annotations.NullMarked;
