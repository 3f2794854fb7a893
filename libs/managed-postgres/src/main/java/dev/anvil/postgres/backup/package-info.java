/**
 * Creates, checks and restores backups (ADR 80). {@link dev.anvil.postgres.backup.Backups} is the entry point,
 * {@code BackupCreator} has the order of the steps, and {@code ContentBackup} explains how the objects are stored.
 */
@NullMarked
package dev.anvil.postgres.backup;

import org.jspecify.annotations.NullMarked;
