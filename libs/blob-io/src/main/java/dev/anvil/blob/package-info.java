/**
 * Writes, reads and repairs blobs that are distributed over many drives. A blob is divided into stripes of {@code k}
 * units. Each unit is stored on a drive of its own, together with {@code m} parity units, and any {@code k} of them are
 * sufficient to reconstruct the stripe; small blobs are stored as whole copies. Only this package knows stripes: the
 * catalogue has no notion of them, and the drives have no notion of blobs.
 *
 * <p>Always: the memory is limited by {@link dev.anvil.blob.BlobIoSettings}, whatever the size of a blob; every byte
 * that reaches a sink was verified by a checksum; every wait has a timeout; a shard id is never used twice. The port to
 * the drives is {@link dev.anvil.blob.DrivesClient}; {@code dev.anvil.blob.peer} implements it with gRPC.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A cluster of three or more nodes acknowledges no object whose shards all lie on one node (AcknowledgementTest,
 *       MembershipPlacementViewSourceTest).
 *   <li>Any two of six drives may be lost, also during writes. A drive that is late or refuses a shard does not weaken
 *       a put (rule SEALED) (AcknowledgementTest, DriveReopenerTest, BlobIoTest, FaultyDrivesIT, LostDrivesIT).
 *   <li>While drives are missing, the smaller scheme tolerates as many failures as the normal one, or as many as the
 *       remaining drives permit (NamesTest, BlobIoTest).
 *   <li>An interrupted upload leaves no writer, stream, thread or data on a drive (BlobIoTest, DisconnectsIT).
 *   <li>A blob is read and repaired as long as each stripe has enough intact units, even if all of its shards are
 *       damaged. A damaged shard stays until its replacement is recorded (DamagedStripesTest, RepairHandlerTest).
 *   <li>An object that is written while one of three nodes is away survives the loss of either other node
 *       (AcknowledgementTest, PlacementTest, FailoverCampaignIT).
 *   <li>A memory buffer that a read borrows is returned once and not used afterwards (BlobIoTest, LocalShardReadTest).
 *   <li>A GET of a small object needs one call to the catalogue and one to a drive (BlobIoTest, SeparateProcessesIT).
 *   <li>Concurrent long reads use all rotating disks of a blob equally (ReadBalancerTest).
 * </ul>
 */
@NullMarked
package dev.anvil.blob;

import org.jspecify.annotations.NullMarked;
