/**
 * Puts, finds, deletes and copies object versions. Every change is one call of an SQL function, which
 * locks the bucket in shared mode and the key exclusively, checks the conditions, and commits. The change becomes
 * visible to all readers at the commit. Exactly one of several concurrent conditional writes succeeds.
 *
 * <p>A commit has an id and may be repeated at any time without a second effect, even if the version was deleted in the
 * meantime. The catalogue remembers a commit as long as its shards are young enough for a repetition.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A key has at most one current version (ConcurrencyIT).
 *   <li>The reference count of a blob equals the number of versions, rows of the history and parts that refer to it. A
 *       dead blob has no references, and a task to reclaim it (ConcurrencyIT).
 *   <li>A request in a shared SQL statement has the same result as alone. It sees all changes acknowledged before it,
 *       and is neither refused nor delayed because of another request (RequestBatcherTest, WriteBatcherIT,
 *       SharedBlobsIT, LinearizabilityIT).
 *   <li>The content and the encryption of a version never change. A replica replaces blobs only if they cannot be read,
 *       and the commit finds equal digests of the plain text: SHA-256 for locked versions and snapshots, otherwise at
 *       least MD5 (CatalogueContract, ContentChangingStatementsTest, HistorySequencesIT, VersionReplicationQueueIT,
 *       ReplicasTest, ReplicationIT).
 *   <li>A lookup returns only the layout of the requested bytes, however many parts the object has (ManyPartsIT,
 *       ManyPartsReadIT).
 *   <li>Changes of one key that wait for each other occupy one connection to the database, and leave the others to
 *       other keys (HotKeyIT, MultipartIT, KeyLocksTest).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.object;

import org.jspecify.annotations.NullMarked;
