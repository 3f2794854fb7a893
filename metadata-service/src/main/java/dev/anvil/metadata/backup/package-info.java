/** Reads the content of blobs from the places of backups, and finds the backups that contain purged objects. */
@NullMarked
package dev.anvil.metadata.backup;

import org.jspecify.annotations.NullMarked;
