/**
 * Sorted rows on disk, in which a drive keeps its index. This package does not know what the rows mean.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A flush of an index that hangs does not prevent the end of the process (RocksDbLibraryTest).
 * </ul>
 */
@NullMarked
package dev.anvil.storage.engine.index;

import org.jspecify.annotations.NullMarked;
