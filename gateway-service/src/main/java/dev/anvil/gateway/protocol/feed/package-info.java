/**
 * The change feeds of buckets by gRPC, by HTTP, and for MinIO's clients.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A reader of a change feed gets only events of keys that it may list when they are sent (WatchersIT).
 *   <li>A request that waits for events has no permit, and the watchers of a bucket share one poll of the catalogue
 *       (WatchersIT, SharedPollsTest, WatcherLimitsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.feed;

import org.jspecify.annotations.NullMarked;
