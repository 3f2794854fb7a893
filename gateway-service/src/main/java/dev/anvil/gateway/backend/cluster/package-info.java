/**
 * The view of the cluster, which guides the placement of new shards and the search for drives. An outdated or wrong
 * view costs time, never data.
 */
@NullMarked
package dev.anvil.gateway.backend.cluster;

import org.jspecify.annotations.NullMarked;
