/**
 * Replication of buckets to other S3 stores. The global database contains where the versions of a bucket are copied to,
 * the regional one which versions are still to be copied. Commits add them in their own transaction. Gateways lease
 * versions, copy them and report the results.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>After any faults, and any order of changes, a site has every acknowledged change, and sites that replicate to
 *       each other agree (RandomChangesIT).
 *   <li>Of the versions of a key that wait for their replication, the first one can be leased, also after a restore, a
 *       merge or a new start of the replication (VersionReplicationQueueIT, HistoryIT).
 *   <li>A replica weakens the retention of a version only in governance mode, and with the same permission that a
 *       client needs (SettingMergeIT, AdditionalPermissionsTest).
 *   <li>A replication copies only the keys of its prefixes, and does not wait for another one
 *       (VersionReplicationQueueIT, ReplicatorTest).
 *   <li>A tenant replicates only to its own targets, and cannot stop a replication of an operator
 *       (ReplicationTargetIT).
 *   <li>Sites that replicate to each other agree on the tags, retention and legal hold of a version, in whatever order
 *       changes arrive. An earlier change never replaces a later one (SettingMergeIT, RandomChangesIT).
 *   <li>The exception is the default retention that a bucket gives to a replica. It stays at its site, and never locks
 *       the original (VersionCopierTest, ReplicationIT).
 *   <li>A version that was deleted for good returns from another site only if an operator requests it. The trace of its
 *       deletion is kept for 30 days (VersionReplicationQueueIT, ReplicasTest, ReplicationIT, RandomChangesIT).
 *   <li>No replica changes the order of existing versions, and so what a snapshot shows (HistorySequencesIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.replication;

import org.jspecify.annotations.NullMarked;
