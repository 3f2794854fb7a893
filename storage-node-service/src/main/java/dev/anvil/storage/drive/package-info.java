/**
 * The drives of this node: their folders, their owner, and a lock that prevents other processes from opening them. A
 * drive that cannot be opened is reported and skipped; the others serve.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The folder of a disk that is not mounted does not become a new drive (DriveOpenerTest, DriveFoldersTest,
 *       DriveSelectionTest, DriveCommandsIT).
 *   <li>An access key alone can make only the mount point of a local disk a drive (StolenKeyIT).
 *   <li>A storage node lets a rollout continue only when all gateways reach it and no object waits for a repair, also
 *       if it has lost its disks (RolloutGateTest, RedundancyReporterTest, ReplacedDrivesTest, RolloutIT).
 *   <li>A drive that loads its index holds up no other, does not count in the redundancy, and is not given up while it
 *       makes progress (DriveReopenerTest, CensusDriverTest, RedundancyReporterTest, DegradedStartIT).
 *   <li>The loss of the SSD with the indexes loses no object, a full one does not stop the drives, and a disk that
 *       hangs prevents no start (HardwareIT, IndexFoldersTest, DriveOpenerTest).
 *   <li>Clients never wait for the budget of a disk, other calls for three seconds at most, and repairs keep their
 *       share (DiskBudgetTest, StorageNodeIT).
 *   <li>Avoiding a slow disk costs no redundancy. A queue, busy processors and a spin-up make a disk neither slow nor
 *       failed (AcknowledgementTest, DiskSpeedTest, SlowDiskDetectorTest, HangingDriveTest).
 *   <li>A drive that hangs delays neither other drives nor reads that parity can complete (DriveIoExecutorTest,
 *       DriveReopenerTest, HedgedReadsTest, FaultyDrivesIT).
 *   <li>Drives that hang stop neither the heartbeat of their node, nor small writes that other drives can take, nor a
 *       shutdown. Writers wait for their lock only for a limited time (HangingDriveTest, DriveIoExecutorTest,
 *       BlobIoTest, FaultyDrivesIT).
 *   <li>Drives on one file system share one reserve. Compaction uses it for one drive at a time and leaves a quarter
 *       free (SharedReserveIT).
 * </ul>
 */
@NullMarked
package dev.anvil.storage.drive;

import org.jspecify.annotations.NullMarked;
