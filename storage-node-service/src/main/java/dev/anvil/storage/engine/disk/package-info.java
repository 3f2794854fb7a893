/**
 * The files of a drive: direct and buffered I/O, syncs and free space. Tests replace the {@link
 * dev.anvil.storage.engine.disk.DriveDirectory} to simulate crashes.
 */
@NullMarked
package dev.anvil.storage.engine.disk;

import org.jspecify.annotations.NullMarked;
