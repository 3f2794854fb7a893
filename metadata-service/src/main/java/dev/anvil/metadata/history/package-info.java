/**
 * The past of buckets: deleted and overwritten objects, snapshots, branches, and the changes that restore or merge many
 * objects at once. The rules are SQL functions; docs/adr/0030-history-of-buckets.md explains them.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>What a snapshot, a branch's base or a past time shows never changes, except by a purge. A time whose rows have
 *       expired is refused (rules CUT, HELD) (HistoryModelIT, HistoryIT, HistoryConcurrencyIT).
 *   <li>The times at which changes of a bucket were dated in the future are refused, also after the clock has caught up
 *       (WrongClockIT, HistoryCommandsIT).
 *   <li>A restore or a merge is visible completely or not at all, and keeps what clients write meanwhile or reports a
 *       conflict, unless it is told to overwrite (rule SETTLE) (HistoryModelIT, HistoryConcurrencyIT).
 *   <li>Evicted history, later alerts and other tenants do not hide a mass deletion. Temporary files do not hide one of
 *       old objects (UndoIT, MassDeletionMetersIT).
 *   <li>A mass deletion is reported until nearly all of its objects are back, or it is dismissed (UndoIT,
 *       HistoryCommandsIT).
 *   <li>A writer cannot keep an administrator from restoring a bucket (UndoIT, HistoryApiTest).
 *   <li>An undo takes back only edits of the selected author, leaves a key alone that others have changed or deleted
 *       since (tags on an overwrite do not count), and can itself be undone. The history that it reads does not expire
 *       meanwhile (HistoryModelIT, UndoIT, HistoryCommandsIT).
 *   <li>A restore or a merge that is visible stays so, and is completed, after a crash or a failover of PostgreSQL
 *       (HistoryRecoveryIT).
 *   <li>Every file of an acknowledged archive is stored, whatever other clients change meanwhile
 *       (HistoryInterleavingIT, RandomChangesIT).
 *   <li>A restore or a merge that would exceed a quota, or is cancelled, changes nothing (HistoryIT,
 *       HistorySequencesIT, BucketHistoryIT).
 *   <li>No call removes a locked snapshot, its objects or its bucket (HistoryIT, HistoryInterleavingIT).
 *   <li>A merge that a restore has undone is part of the next merge, as long as the history reaches back to the merge
 *       before it (HistorySequencesIT).
 *   <li>A purge removes merged content from its branch, at any depth, also after the history of the bucket has expired
 *       or the merge was undone or is no longer listed (HistorySequencesIT).
 *   <li>No running merge or restore publishes a purged object. A purge names the branches that still have an object
 *       with its key (HistorySequencesIT, HistoryCommandsIT).
 *   <li>A restore of a versioned bucket removes no version, except that it replaces the null version while versioning
 *       is suspended (HistoryIT, HistorySequencesIT).
 *   <li>Neither an undeletion nor a purge shows an overwritten object in place of one that has expired or was purged
 *       (HistorySequencesIT, HistoryModelIT).
 *   <li>A step of a restore or a merge blocks writers for less than a second (HistorySpeedIT).
 *   <li>A search agrees with a listing of the same state, and each page reads a limited number of keys (SearchIT).
 *   <li>When space is scarce, history beyond a quota goes before the shards of backups. Of the other history, the
 *       tenant with most loses it first (AccountingIT).
 *   <li>No new lock or retention exceeds the limit of its tenant, and no limit shortens a lock (AccountingIT,
 *       GatesTest).
 *   <li>The pages that a request reads do not grow with the keys of a folder, the versions of a key, deleted keys or
 *       buckets (ADR 74 has the exceptions) (ShapeCostIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.history;

import org.jspecify.annotations.NullMarked;
