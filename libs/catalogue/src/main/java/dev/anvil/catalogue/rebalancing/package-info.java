/** What workers and the catalogue exchange about the rebalancing of blobs. */
@NullMarked
package dev.anvil.catalogue.rebalancing;

import org.jspecify.annotations.NullMarked;
