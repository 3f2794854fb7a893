/**
 * Decides which drives hold the shards of a blob: weighted random sampling, spread over zones, then nodes, then
 * drives. Placement is a pure function: the same view and blob give the same answer on every machine, and two shards of
 * a blob never share a drive.
 *
 * <p>Placement decides only where <em>new</em> shards go. The catalogue records where existing shards lie, so an
 * outdated or wrong view costs balance, never data. {@link dev.anvil.placement.RebalancePlanner} decides which existing
 * shards move.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A blob has at most one shard on each drive (PlacementTest).
 *   <li>Rebalancing never lowers the number of disks, nodes or zones that a blob can lose, except that it trades disks
 *       for the survival of one of three nodes, as puts do. It ends if the drives do not change (ShardPlannerTest,
 *       ReconcilerTest, BlobRewriteTest).
 * </ul>
 */
@NullMarked
package dev.anvil.placement;

import org.jspecify.annotations.NullMarked;
