/**
 * The folders and buckets that hold backups, and the format of the packs with the content of objects.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Content from a backup is verified before it is used, and cannot pass for that of another blob (PackTest).
 * </ul>
 */
@NullMarked
package dev.anvil.backup;

import org.jspecify.annotations.NullMarked;
