/** Sorted rows on disk, in which a drive keeps its index. This package does not know what the rows mean. */
@NullMarked
package dev.anvil.storage.engine.index;

import org.jspecify.annotations.NullMarked;
