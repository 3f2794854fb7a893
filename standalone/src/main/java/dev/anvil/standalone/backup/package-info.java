/** The commands and the schedule for backups of the catalogue. */
@NullMarked
package dev.anvil.standalone.backup;

import org.jspecify.annotations.NullMarked;
