/**
 * Folders and objects: browsing, downloading, sharing, copying, deleting and restoring.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The console does not take an empty page of a listing for the end of a folder that it deletes, copies or moves
 *       (BulkActionControllerTest).
 * </ul>
 */
@NullMarked
package dev.anvil.console.object;

import org.jspecify.annotations.NullMarked;
