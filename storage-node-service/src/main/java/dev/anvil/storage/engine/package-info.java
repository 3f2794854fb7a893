/**
 * The storage engine: stores shards on one drive. It depends on the JDK and RocksDB only, without Spring, gRPC or a
 * logging framework, and all I/O goes through {@link dev.anvil.storage.engine.disk.DriveDirectory}, so that a test can
 * simulate a power failure between any two calls.
 *
 * <p><b>Design.</b> The engine is log-structured, like <a href="https://riak.com/assets/bitcask-intro.pdf">Bitcask</a>.
 * Records are appended to segments; a record is a header with checksums and a payload. A shard consists of {@code UNIT}
 * records and a seal. A seal is acknowledged by the next group commit: one fdatasync for all waiting threads. A
 * deletion is a {@code DELETE} record. The index from shards to records is on disk, and can be rebuilt from the footers
 * of the segments (ADR 66).
 *
 * <p><b>Invariants.</b>
 * <ul>
 * <li>An acknowledged seal or deletion survives kill -9 and power failures. A write that was not acknowledged may leave
 * an incomplete shard, which is reported as damaged and never as intact.
 * <li>A shard dies only by a {@code DELETE} record, which a caller or the abort of its writer has caused. The drive
 * never infers from damage or from a missing file that a shard is garbage.
 * <li>Acknowledged records are overwritten only after their deletion or their copy is durable. The file of a dead
 * segment is reused with another name and another salt after the removal of its old name is durable. A segment is
 * complete on the drive before the next one takes its first record.
 * <li>Every byte that is returned was verified by its checksum.
 * <li>If there are several copies of a unit (compaction copies before it deletes), the last one in log order counts.
 * <li>The record of a deletion is kept as long as any segment contains a record of that shard, live or dead.
 * <li>Effects (seal, deletion, move) reach the index in the order of the log, and only when they are durable.
 * </ul>
 */
@NullMarked
package dev.anvil.storage.engine;

import org.jspecify.annotations.NullMarked;
