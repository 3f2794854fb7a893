/** The past of buckets: restores, snapshots, branches and merges. */
@NullMarked
package dev.anvil.console.history;

import org.jspecify.annotations.NullMarked;
