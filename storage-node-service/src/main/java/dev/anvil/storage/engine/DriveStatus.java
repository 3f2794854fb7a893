package dev.anvil.storage.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a drive.
 *
 * @param liveBytes bytes of all units of all sealed shards
 * @param usedBytes bytes of all segments, including dead records
 * @param garbageBytes the part of the used bytes that dead records take
 * @param indexBytes the size of the index on the disk, which is not part of the used bytes
 * @param preparedBytes the empty bytes of spare files and of the active segment
 * @param reserveBytes this drive's part of the reserve
 * @param deletionRecords deletions that are kept because other segments still have records of their shards
 * @param usableBytes this drive's part of the free space above the reserve
 * @param corruptions corrupt records found since the drive was opened
 * @param quarantined corrupt shards that are not deleted yet
 * @param scrubbedBytes bytes verified by the scrubber since the drive was opened
 * @param scrubbed end of the last complete scrub; the epoch if there was none
 * @param wipedUntil shards that were deleted before this time have left the files; the epoch if that is not known yet
 * @param failure why the drive accepts no writes; empty if it works
 * @param warnings problems that need an operator, although the drive works
 */
public record DriveStatus(
        long shards,
        int openShards,
        long liveBytes,
        long usedBytes,
        long garbageBytes,
        long indexBytes,
        long preparedBytes,
        long reserveBytes,
        long deletionRecords,
        int segments,
        long usableBytes,
        long totalBytes,
        long corruptions,
        int quarantined,
        long scrubbedBytes,
        Instant scrubbed,
        Instant wipedUntil,
        Optional<String> failure,
        List<String> warnings) {
    public DriveStatus {
        warnings = List.copyOf(warnings);
    }

    public boolean isFull() {
        return usableBytes == 0;
    }
}
