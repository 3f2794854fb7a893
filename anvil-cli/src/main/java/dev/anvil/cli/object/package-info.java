/**
 * Commands for buckets and objects. Data is streamed and never kept in memory as a whole.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The command line writes no download outside its target folder. {@code mv} and {@code sync --delete} delete
 *       nothing that was not copied (ObjectCommandsIT, LocalFolderTest, ChangedFileTest).
 * </ul>
 */
@NullMarked
package dev.anvil.cli.object;

import org.jspecify.annotations.NullMarked;
