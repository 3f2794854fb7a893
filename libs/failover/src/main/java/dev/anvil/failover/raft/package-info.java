/** Stores the roster with Apache Ratis, whose messages use the connections that the nodes already have. */
@NullMarked
package dev.anvil.failover.raft;

import org.jspecify.annotations.NullMarked;
