package dev.anvil.catalogue.redundancy;

import dev.anvil.model.DriveId;
import java.util.Set;

/**
 * The result of counting for a moment.
 *
 * @param more whether further ranges are waiting
 * @param idle whether nothing was counted and no repair is under way
 * @param lostDrives the drives that any worker has reported as lost, and that have not returned
 * @param neededDrives the drives that are not readable, although live blobs have shards on them
 * @param complete whether all blobs were counted, so that no needed drive is unknown
 */
public record CensusStep(
        boolean more, boolean idle, Set<DriveId> lostDrives, Set<DriveId> neededDrives, boolean complete) {
    public CensusStep {
        lostDrives = Set.copyOf(lostDrives);
        neededDrives = Set.copyOf(neededDrives);
    }
}
