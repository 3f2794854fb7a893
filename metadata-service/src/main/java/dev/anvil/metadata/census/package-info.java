/**
 * Counts how many failures the stored blobs survive, and requests repairs until none is left
 * (docs/adr/0037-the-census-of-blobs.md).
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Repairs are requested until every blob is complete, the weakest first, whatever happens to tasks and workers
 *       (CensusIT, CensusDriverTest, TaskCostIT).
 *   <li>After a restore no drive counts until a whole audit has ended, and neither does a drive that was found to lack
 *       shards. One that was absent from that audit needs another when it returns (ADR 37) (CensusIT,
 *       PlacementAuditTest).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.census;

import org.jspecify.annotations.NullMarked;
