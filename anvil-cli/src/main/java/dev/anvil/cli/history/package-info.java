/** Commands for the past of buckets: restores, snapshots, branches and merges. */
@NullMarked
package dev.anvil.cli.history;

import org.jspecify.annotations.NullMarked;
