/**
 * Gives live blobs new shards on other drives, for the drain and the rebalancing (docs/PROTOCOL.md, "Replacing the
 * shards of a live blob").
 */
@NullMarked
package dev.anvil.gc.move;

import org.jspecify.annotations.NullMarked;
