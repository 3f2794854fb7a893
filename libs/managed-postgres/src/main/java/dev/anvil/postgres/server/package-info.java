/**
 * Runs a PostgreSQL server as a child process, with its data in the data folder.
 *
 * <p>Always: at most one server uses a data folder, it is reachable from this machine only, and it acknowledges a
 * transaction only when it is on the disk.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Code in a copy on a drive runs only in a sandbox, and does not survive a recovery (docs/operations/security.md
 *       has the limits). No session is a superuser (ReplicatedPostgresIT, SandboxedProgramTest, EmbeddedPostgresIT).
 * </ul>
 */
@NullMarked
package dev.anvil.postgres.server;

import org.jspecify.annotations.NullMarked;
