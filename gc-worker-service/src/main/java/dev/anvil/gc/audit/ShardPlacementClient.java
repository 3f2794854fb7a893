package dev.anvil.gc.audit;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.util.List;
import java.util.Optional;

/** The locations of shards according to the catalogue, and the reporting of missing shards. */
public interface ShardPlacementClient {
    /** Returns the live blobs after this one, ordered by id. */
    Page page(Optional<BlobId> after, int limit);

    /** Reports corrupt or missing shards, which creates repair tasks. Returns how many of them were not known. */
    int noteBroken(DriveId drive, List<ShardId> shards, String reason);

    /**
     * Reports the epoch of the catalogue that a drive has seen. If it is higher than the catalogue's own, the catalogue
     * halts all deletions.
     */
    void noteSeenEpoch(DriveId drive, long epoch);

    /** A page of blobs, and whether more follow. */
    record Page(List<BlobPlacement> blobs, boolean more) {
        public Page {
            blobs = List.copyOf(blobs);
            if (more && blobs.isEmpty()) {
                throw new IllegalArgumentException("only the last page can be empty");
            }
        }
    }
}
