/** Deletes the oldest history of buckets when the drives have little free space. */
@NullMarked
package dev.anvil.gc.history;

import org.jspecify.annotations.NullMarked;
