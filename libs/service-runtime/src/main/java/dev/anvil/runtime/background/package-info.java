/**
 * Work that services repeat in the background.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The background tasks of a node are monitored like those of its services (BackgroundTaskTest, NodeTasksIT).
 *   <li>A background task that hangs or keeps failing in any process is a finding on every node (BackgroundTaskTest,
 *       MembershipServiceIT, FindingCollectorTest, ClusterStatusIT).
 *   <li>An item of a queue, a thread of libp2p and the background work of a drive do not hang unnoticed
 *       (BackgroundTaskTest, ClusterGossipIT, HangingDriveTest).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.background;

import org.jspecify.annotations.NullMarked;
