package dev.anvil.gc.audit;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.util.List;

/** Tells the catalogue what was found on the drives. */
public interface ShardPlacementClient {
    /** Reports corrupt or missing shards, which creates repair tasks. Returns how many of them were not known. */
    int noteBroken(DriveId drive, List<ShardId> shards, String reason);

    /**
     * Reports the epoch of the catalogue that a drive has seen. If it is higher than the catalogue's own, the catalogue
     * halts all deletions.
     */
    void noteSeenEpoch(DriveId drive, long epoch);
}
