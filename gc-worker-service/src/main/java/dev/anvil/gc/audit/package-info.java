/**
 * Tells the catalogue what only the cluster knows: the state of the drives, the corrupt shards that they have detected,
 * and the shards that they lack. The census in the catalogue turns this into repair tasks; nothing is deleted here.
 */
@NullMarked
package dev.anvil.gc.audit;

import org.jspecify.annotations.NullMarked;
