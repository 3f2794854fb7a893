/**
 * The files of a drive: direct and buffered I/O, syncs and free space. Tests replace the {@link
 * dev.anvil.storage.engine.disk.DriveDirectory} to simulate crashes.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Direct writes produce the same files as writes through the page cache, and are durable only after a sync
 *       (FileSystemDriveDirectoryTest, EngineKillIT).
 *   <li>A full disk is recognized in any locale (TranslatedErrorsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.storage.engine.disk;

import org.jspecify.annotations.NullMarked;
