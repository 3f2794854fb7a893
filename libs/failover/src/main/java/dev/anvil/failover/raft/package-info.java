/**
 * Stores the roster with Apache Ratis, whose messages use the connections that the nodes already have.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A roster counts only when a majority has stored it. Entries that a deposed leader of Raft has kept neither
 *       count nor block a later election (LostRaftMessagesIT).
 * </ul>
 */
@NullMarked
package dev.anvil.failover.raft;

import org.jspecify.annotations.NullMarked;
