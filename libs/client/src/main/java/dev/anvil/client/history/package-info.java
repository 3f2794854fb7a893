/** The past of buckets: restores, snapshots and branches. */
@NullMarked
package dev.anvil.client.history;

import org.jspecify.annotations.NullMarked;
