/**
 * Decides which of three PostgreSQL servers is the primary of the catalogue, and which nodes have these servers. The
 * classes do no I/O, so a simulation can drive them. Begin with {@link dev.anvil.failover.Failover}.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A member is rewound only while all others are current, and an unfinished rewind never counts as data. A member
 *       that is merely slow is not copied (FailoverTest, CatalogueNodeIT, FailoverCampaignIT).
 *   <li>A member that has never received the log of Raft does not count as ready for an election. This holds for the
 *       primary too, and a stop of another member warns of it (FailoverTest, EmptyRaftLogIT).
 *   <li>After a promotion that could not wait for its restartpoint, the status lets no member stop until the standbys
 *       have replayed a checkpoint of the new primary (FailoverTest, CatalogueNodeIT).
 *   <li>The copy of a member becomes a primary only by an election, or by the operator while no other member answers.
 *       When a single catalogue meets one with several members, one of them stops (RosterTest, MemberOperationsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.failover;

import org.jspecify.annotations.NullMarked;
