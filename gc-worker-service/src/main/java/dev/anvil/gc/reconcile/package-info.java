/**
 * Brings the shards of live blobs to where they belong. The queue of repairs and the scan of ranges find the blobs, one
 * planner decides, and one executor writes and commits the new shards (ADR 69).
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A failure never narrows the scheme of a stored blob or lowers the number of members of the catalogue. A drain
 *       may do both, but it loses no commit, and is refused if the blobs do not fit. The exception is a storage node
 *       that is not a member of the catalogue and stays off after a stop of all nodes: until it returns, rebalancing
 *       may narrow a scheme to survive the loss of one of the other nodes (RebalanceTest, DrainTest, DrainForecastTest,
 *       FailoverTest, ShrinkingClusterIT).
 *   <li>The shards of a draining drive remain readable. A node is decommissioned only if no object has a shard there,
 *       or if an operator accepts the loss, which needs drives that do not work, a complete count, and the number of
 *       unreadable objects (MissingDriveCommandsIT, DrainTest, DrainAdministrationTest, BlobIoTest, GrowingClusterIT).
 *   <li>The repair of a blob that is known to have no spare shard does not pause for clients (RepairHandlerTest).
 *   <li>Finished shards are committed after a conflict or a refusal only if they fit the scheme and weaken the blob no
 *       more than their plan. A repair does not weaken a blob whose node returns during the copy (ReconcilerTest).
 *   <li>A drain runs while rebalancing is paused or off, and continues at its saved position (DrainTest,
 *       RebalancingIT).
 *   <li>Rebalancing does not fill a drive so far that history is deleted. History is not deleted for space while the
 *       deletion of shards is halted, or for a node that is down (RebalanceTest, HistoryIT, HistorySpaceGuardTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gc.reconcile;

import org.jspecify.annotations.NullMarked;
