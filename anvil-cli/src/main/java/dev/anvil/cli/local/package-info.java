/**
 * Commands for instances on this machine, identified by their data folder.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>In a cluster, {@code anvil status} answers within five seconds beside a frozen node, even the primary
 *       (ClusterStatusIT).
 * </ul>
 */
@NullMarked
package dev.anvil.cli.local;

import org.jspecify.annotations.NullMarked;
