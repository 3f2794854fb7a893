/**
 * Blobs: bytes that are stored on drives as shards, and the number of versions and parts that refer to them. A blob is
 * live while it is referenced, then dead, and forgotten when its last shard is deleted. It never returns to an earlier
 * state (docs/PROTOCOL.md, rule DEAD). SQL functions make these transitions while holding the row lock of the blob;
 * this package calls them.
 *
 * <p>The catalogue has no index of shards, because it would take more space per object than everything else. Instead, a
 * shard's id is derived from its blob's id, so the sweep finds out whether a shard is referenced by looking up the
 * blob. Shards with other ids are stored in a separate table, so the answer does not depend on how the writer chose the
 * ids.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A summary never hides a missing shard: only ranges that can gain none have a stored one (ScanStoreIT,
 *       PlacementAuditTest, BackgroundScansIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.blob;

import org.jspecify.annotations.NullMarked;
