/**
 * The view: the nodes of the cluster, their drives and their states. {@link RegistryState} is the state
 * machine: it receives events and the time, does no I/O and reads no clock, so that a run can be replayed. {@link
 * NodeRegistry} makes it thread-safe and notifies watchers of new views. {@link MembershipView} is immutable,
 * and its version only increases, even over restarts.
 *
 * <p>This package does not depend on Spring or gRPC. Its input comes from the streams of services ({@code rpc}) and
 * from other peers by gossip ({@code peer}).
 */
@NullMarked
package dev.anvil.membership.view;

import org.jspecify.annotations.NullMarked;
