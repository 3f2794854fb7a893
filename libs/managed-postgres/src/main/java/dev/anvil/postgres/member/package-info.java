/**
 * Shares the included PostgreSQL between the nodes of a cluster, three of which have a server. The module
 * {@code failover} decides, and this package does the I/O.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A move of the databases keeps every acknowledged change. Whenever it ends, exactly one of the two servers is in
 *       use (DatabaseMoveIT, JoinIT, MemberOperationsIT).
 *   <li>A node starts neither with a damaged roster, nor as the single member if its drives show that other nodes have
 *       taken over the catalogue (MemberFolderTest, ReplicatedPostgresIT).
 *   <li>A node that was restored from an image neither serves nor votes with its old catalogue if it reaches a node
 *       that knew it later (docs/operations/recovery.md has the limits). Its old list of a lost node's drives never
 *       replaces a later one (FailoverTest, SavedNodesTest, CatalogueNodeIT, MemberOperationsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.postgres.member;

import org.jspecify.annotations.NullMarked;
