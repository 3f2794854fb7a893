/**
 * Shares the included PostgreSQL between the nodes of a cluster, three of which have a server. The module
 * {@code failover} decides, and this package does the I/O.
 */
@NullMarked
package dev.anvil.postgres.member;

import org.jspecify.annotations.NullMarked;
