/** The folders and buckets that hold backups, and the format of the packs with the content of objects. */
@NullMarked
package dev.anvil.backup;

import org.jspecify.annotations.NullMarked;
