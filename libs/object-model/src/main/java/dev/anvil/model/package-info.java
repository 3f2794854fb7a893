/**
 * The domain types that all modules share: ids, names, keys, sizes. Every type validates its value in the constructor,
 * so an existing instance is valid, and no API passes such a value as a bare {@code String}. This package depends on
 * the JDK only.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Partitions and volumes that share a device count as one disk, for shards and for standbys (DiskTest,
 *       SharedFileSystemDetectorTest, ReplicatedPostgresIT).
 * </ul>
 */
@NullMarked
package dev.anvil.model;

import org.jspecify.annotations.NullMarked;
