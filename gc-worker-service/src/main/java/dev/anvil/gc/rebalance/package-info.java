/**
 * Moves shards of existing blobs to new drives, nodes and zones, and rewrites blobs with a wider scheme. The scheduler
 * starts a pass when the drives have changed. A pass has one task for each range of blobs, and every range is balanced
 * on its own, so the tasks need no coordination (docs/adr/0029-rebalancing.md).
 */
@NullMarked
package dev.anvil.gc.rebalance;

import org.jspecify.annotations.NullMarked;
