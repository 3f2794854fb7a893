/**
 * Brings the shards of live blobs to where they belong. The queue of repairs and the scan of ranges find the blobs, one
 * planner decides, and one executor writes and commits the new shards (ADR 69).
 */
@NullMarked
package dev.anvil.gc.reconcile;

import org.jspecify.annotations.NullMarked;
