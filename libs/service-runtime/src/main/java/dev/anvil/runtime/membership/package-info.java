/**
 * The connection of a service to membership, which registers the service and receives the list of the others.
 * {@link MembershipLink} keeps a stream to one of several peers and switches to another when it breaks;
 * {@link ClusterView} is the latest view.
 *
 * <p>A view is a hint. An outdated or wrong view cannot lose data, because the catalogue records where objects are. If
 * no peer can be reached, the last view remains in use, and no node is treated as down for lack of information.
 *
 * <p>A service takes part by providing an {@link AnnouncementSource} bean; the auto-configuration in {@code peer} does
 * the rest.
 */
@NullMarked
package dev.anvil.runtime.membership;

import org.jspecify.annotations.NullMarked;
