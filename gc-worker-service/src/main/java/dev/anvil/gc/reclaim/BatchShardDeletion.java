package dev.anvil.gc.reclaim;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * Deletes the shards of many blobs with one call per drive. If a drive does not confirm, only the blobs with shards on
 * it remain.
 */
@Component
final class BatchShardDeletion {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record ShardToDelete(BlobDeletionProgress blob, ShardId shard) {}

    private final DrivesClient drives;
    private final LostDriveDetector lostDrives;

    BatchShardDeletion(DrivesClient drives, LostDriveDetector lostDrives) {
        this.drives = drives;
        this.lostDrives = lostDrives;
    }

    void delete(Collection<BlobDeletionProgress> blobs) {
        Map<DriveId, List<ShardToDelete>> byDrive = new LinkedHashMap<>();
        for (BlobDeletionProgress blob : blobs) {
            blob.layout()
                    .shards()
                    .values()
                    .forEach(placement -> byDrive.computeIfAbsent(placement.drive(), _ -> new ArrayList<>())
                            .add(new ShardToDelete(blob, placement.shard())));
        }
        byDrive.forEach((drive, shards) -> delete(
                drive,
                shards.stream().filter(shard -> shard.blob().isLeaseHeld()).toList()));
    }

    private void delete(DriveId drive, List<ShardToDelete> shards) {
        if (shards.isEmpty()) {
            return;
        }
        try {
            if (!lostDrives.isGone(drive)) {
                drives.delete(
                        drive,
                        shards.stream().map(ShardToDelete::shard).toList(),
                        ShardDeletionReason.RECLAIM,
                        TIMEOUT);
            }
            shards.forEach(shard -> shard.blob().addDeleted(shard.shard()));
        } catch (ShardException e) {
            shards.forEach(shard -> shard.blob().addProblem("drive " + drive + ": " + e.getMessage()));
        }
    }
}
