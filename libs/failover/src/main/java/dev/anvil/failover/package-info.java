/**
 * Decides which of three PostgreSQL servers is the primary of the catalogue, and which nodes have these servers. The
 * classes do no I/O, so a simulation can drive them. Begin with {@link dev.anvil.failover.Failover}.
 */
@NullMarked
package dev.anvil.failover;

import org.jspecify.annotations.NullMarked;
