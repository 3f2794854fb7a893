/**
 * The view of the cluster, which guides the placement of new shards and the search for drives. An outdated or wrong
 * view costs time, never data.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Only a write costs history on full drives, and only if that helps. A history that was shortened is reported
 *       (HistorySpaceGuardTest, HistoryIT, FullDrivesIT, NearlyFullStoreIT).
 *   <li>The usable capacity that the status promises is what fits until the first 507, with any mix of drives, also
 *       beside a slow one (UsableCapacityTest, NearlyFullStoreIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.backend.cluster;

import org.jspecify.annotations.NullMarked;
