/**
 * Drains drives that an operator removes: every shard of a live blob on such a drive is written to another drive, and
 * the catalogue is updated. The schedule reads membership's view and requests one task per drive; the worker that
 * leases it scans the catalogue. The old shards are reclaimed later.
 */
@NullMarked
package dev.anvil.gc.drain;

import org.jspecify.annotations.NullMarked;
