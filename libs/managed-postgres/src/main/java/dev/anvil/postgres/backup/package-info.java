/** Backups of the catalogue: their files and places, their creation on a schedule, and the restore. */
@NullMarked
package dev.anvil.postgres.backup;

import org.jspecify.annotations.NullMarked;
