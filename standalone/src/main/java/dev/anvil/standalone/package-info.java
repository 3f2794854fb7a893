/**
 * The server that most people run: {@code anvil up}. It has all services in one process, on a laptop, on one machine
 * with many disks, or as a node of a cluster.
 *
 * <p>Each service has a Spring context of its own, is configured by the same variables as in a process of its own, and
 * calls the others by gRPC. They share nothing but the JVM.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Only {@code anvil up --ephemeral} omits syncs. It uses and deletes only a folder that it has created, and
 *       reports that it keeps nothing (FileSystemDriveDirectoryTest, EphemeralIT, EphemeralSettingsTest,
 *       EphemeralFoldersTest).
 *   <li>{@code anvil up} creates no empty catalogue in the included PostgreSQL while a drive belongs to one (UpIT).
 *   <li>Memory, threads, files and tables follow the live data and not the age of the store, with few exceptions
 *       (docs/development/long-checks.md) (YearsIT).
 *   <li>Each version opens the data folders and restores the backups of earlier releases (PreviousVersionsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone;

import org.jspecify.annotations.NullMarked;
