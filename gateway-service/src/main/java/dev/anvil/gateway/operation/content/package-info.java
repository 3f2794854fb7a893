/**
 * Reads the bytes of objects from drives, and sets up the reading and writing of blobs.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Too few readable shards are an error or a closed connection, never a truncated response (WireIT,
 *       ContentReaderTest).
 *   <li>An object is reported as lost only if all of its drives answered, and no backup has it. While drives are
 *       missing, the response is 503 (ContentReaderTest, BackupRestorationIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.operation.content;

import org.jspecify.annotations.NullMarked;
