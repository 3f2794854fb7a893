/**
 * The two databases, with a {@code DataSource}, a {@code JdbcClient} and a {@code TransactionTemplate} for each,
 * qualified by {@link dev.anvil.metadata.database.Global} and {@link dev.anvil.metadata.database.Regional}. No
 * transaction spans both. Pools, waits and statements have limits, so a database that does not answer delays callers by
 * a few seconds at most.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Acknowledged objects survive the failover to a synchronous standby of PostgreSQL, and a restore from archived
 *       logs (DatabaseFailoverIT, BackupRestorationIT).
 *   <li>With synchronous standbys, no change of an object is acknowledged before they have confirmed it, also if it is
 *       repeated or its wait is cancelled. After a restart or a failover of PostgreSQL, nothing is read before they
 *       have confirmed all that is visible (StandbyBarrierIT).
 *   <li>During a network partition nothing is acknowledged without the catalogue, and nothing acknowledged is lost
 *       afterwards (PartitionIT).
 *   <li>A migration that waits for a backup blocks no request, and one that waits for a table gives way to them
 *       (BackupIT, MigratorIT).
 *   <li>No migration blocks writes while it scans a large table. An interrupted build of an index is repeated
 *       (BlockingMigrationsIT, MigratorIT).
 *   <li>While PostgreSQL is unavailable, requests fail immediately with 503. Afterwards the services recover without a
 *       restart (DatabaseOutageIT, DatabaseOutageClassifierIT).
 *   <li>Requests wait for a switch of the primary. A node that reaches too few members answers 503 with the reason
 *       (FailFastDataSourceIT, GrpcDatabaseExceptionHandlerTest, ExceptionConverterTest, CatalogueNodeIT).
 *   <li>While the disk of PostgreSQL is nearly full, additions are refused (a member first has ten seconds to hand
 *       over), deletions of existing objects are accepted, and {@code anvil up} can start (NearlyFullDatabaseIT,
 *       VersionReplicationQueueIT, SpaceMonitorTest, FullDatabaseIT).
 *   <li>A refusal has the same name in the SQL function, in gRPC and in the gateway, which maps it to an S3 error code
 *       (OutcomesTest, RefusalReasonTest).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.database;

import org.jspecify.annotations.NullMarked;
