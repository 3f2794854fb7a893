/**
 * The past of buckets: deleted and overwritten objects, snapshots, branches, and the changes that restore or merge many
 * objects at once. The rules are SQL functions; docs/adr/0030-history-of-buckets.md explains them.
 */
@NullMarked
package dev.anvil.metadata.history;

import org.jspecify.annotations.NullMarked;
