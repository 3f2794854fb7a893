/**
 * The files in the data folder of an instance, written by {@code up} and read by commands.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Commands that change a data folder run only as its owner, and refuse it if one of its entries is a link of
 *       another user (DataFolderOwnerTest, RefusedStartIT, InvitationsTest).
 *   <li>A data folder, drive, database or backup in a newer or unreleased format is refused before it is changed
 *       (PreviousVersionsIT, DataFolderFormatTest, SuperblockTest, SchemaIT, BackupIT).
 * </ul>
 */
@NullMarked
package dev.anvil.datafolder;

import org.jspecify.annotations.NullMarked;
