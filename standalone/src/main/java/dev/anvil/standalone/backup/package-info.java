/**
 * The commands and the schedule for backups of the catalogue.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A backup that a node creates has all keys that its rows need, also if a rotation begins at the same time
 *       (BackupVariablesIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.backup;

import org.jspecify.annotations.NullMarked;
