/**
 * Creates, checks and restores backups (ADR 80). {@link dev.anvil.postgres.backup.Backups} is the entry point,
 * {@code BackupCreator} has the order of the steps, and {@code ContentBackup} explains how the objects are stored.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Only a checked backup of the same catalogue supersedes another, and an empty one never one with objects. The
 *       newest complete and the newest tested one stay (BackupCreatorTest, BackupIT).
 *   <li>A finished backup has every blob that was live in its snapshot, or is listed as incomplete. Pruning, replacing
 *       and deleting leave every other backup usable (ContentBackupIT, BackupContentsIT).
 *   <li>A drill writes nothing to the place of its backup, and sends nothing to the targets of its original
 *       (ContentBackupIT, BackupContentsIT).
 *   <li>A backup that hangs ends its snapshots and is reported, as is a first one that never finishes (BackupIT).
 *   <li>A backup of the included PostgreSQL holds no snapshot on the primary, or says why it does (BackupIT).
 *   <li>A restore deletes no catalogue, accepts no changed or shortened file, and can be repeated after a kill
 *       (BackupEncryptionTest, BackupIT, BackupCommandsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.postgres.backup;

import org.jspecify.annotations.NullMarked;
