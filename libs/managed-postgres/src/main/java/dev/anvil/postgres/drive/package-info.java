/**
 * Copies of the catalogue on the drives: standbys of the included PostgreSQL, and the recovery from them (ADR 36).
 *
 * <p>Always: every acknowledged commit is on as many of the standbys as the {@code RecoveryRecord} in force says.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>{@code anvil recover} says that no write is missing only if the drives show that (ADR 36 has the limits).
 *       Otherwise it halts deletions (QuorumStepTest, LogTailTest, ReplicatedPostgresIT).
 *   <li>A primary that is older than its standbys does not start, unless it was restored on purpose and they were not
 *       used since (ReplicatedPostgresIT).
 *   <li>No PostgreSQL server uses configuration files that it finds on a drive (ReplicatedPostgresIT).
 *   <li>A step of a rotation fails if no drive of a node has recorded it, and a drive that hangs stops no other
 *       (NodeRecordsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.postgres.drive;

import org.jspecify.annotations.NullMarked;
