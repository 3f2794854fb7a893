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
 * <p><b>Rules of the log.</b>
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
 *
 * <p>Further invariants, with their tests:
 *
 * <ul>
 *   <li>After a pass of the wiper, no file of a drive has the content of a shard that was deleted before it, also
 *       across crashes. Moved shards are not kept for longer than their blob (WiperTest, CrashSimulationTest,
 *       KeptBlobsIT, FaultyDrivesIT).
 *   <li>Damaged shards are reported and reconstructed (CrashSimulationTest, DriveTest, StorageNodeIT,
 *       PlacementAuditTest, FaultyDrivesIT).
 *   <li>A drive that fails, disappears or is full does not stop its node. A bad sector costs one record, not the drive
 *       (FullDrivesIT, FaultyDrivesIT, RealDiskIT, DriveTest, DriveOpenerTest, DriveReopenerTest,
 *       ReadErrorClassifierTest).
 *   <li>A thread for which others wait does not end unnoticed: its work is repeated, or the waiting threads fail and
 *       the drive is reported as failed (GroupCommitTest, DriveTest, BackgroundTaskTest, EventThreadTest, Md5Test,
 *       UncaughtExceptionLoggerTest).
 *   <li>The index of a drive equals one that is rebuilt from its segments. A missing, outdated or damaged index is
 *       replayed or rebuilt (CrashSimulationTest, ShardIndexTest, IndexFilesTest, IndexOnFaultyDisksIT).
 *   <li>An error of the index never means that a shard is missing. A segment is dropped only if its counter and its
 *       footer agree that it is dead (ShardIndexTest, IndexFilesTest).
 *   <li>A start reads only the newest segments, a drive keeps a bounded number of them open, and its deletion records
 *       do not follow its age (ShardIndexTest, AgedDriveTest).
 *   <li>A deletion and its replay need bounded memory, however large the shards are, and writes wait for only one of
 *       its steps (ShardIndexTest).
 *   <li>A start reports a gap if a later record shows that its position was synced, and not the gaps of a crash
 *       (DriveTest).
 *   <li>A drive still serves reads when its file system becomes read-only, and a segment that cannot be opened costs
 *       only its own shards (IndexOnFaultyDisksIT, IndexFilesTest).
 *   <li>An idle store sends no request to the disks of its drives outside the daily window, and a standby that spins up
 *       stays in the quorum (HardwareIT, IdleDriveTest, StandbyHealthTest).
 *   <li>A single write after a pause is enough for its drives to recognize a catalogue from before it (IdleDriveTest,
 *       UpkeepIT).
 *   <li>No two segment files of a drive have the same key in the index, however many it has created (SegmentLogTest).
 *   <li>The wiper writes only to the file of the segment (WiperTest).
 *   <li>The scrub, and the repair of what it has found, read the disk and not the page cache. The scrub rests after its
 *       daily portion (ScrubTest).
 *   <li>A rotating disk reads the shards of eight concurrent uploads with at most one seek for 2 MiB. A paused upload
 *       holds no buffer of the drive (RotatingDiskTest).
 *   <li>A reader that follows the description of a drive (docs/reference/drive-format.md) finds the same data as Anvil
 *       (CrashSimulationTest, PreviousVersionsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.storage.engine;

import org.jspecify.annotations.NullMarked;
