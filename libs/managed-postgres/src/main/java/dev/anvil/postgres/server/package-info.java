/**
 * Runs a PostgreSQL server as a child process, with its data in the data folder.
 *
 * <p>Always: at most one server uses a data folder, it is reachable from this machine only, and it acknowledges a
 * transaction only when it is on the disk.
 */
@NullMarked
package dev.anvil.postgres.server;

import org.jspecify.annotations.NullMarked;
