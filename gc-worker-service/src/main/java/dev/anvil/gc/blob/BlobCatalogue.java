package dev.anvil.gc.blob;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of the regional catalogue that workers need. Only the catalogue decides what may be deleted. */
public interface BlobCatalogue {

    default BlobStatus lookUp(BlobId blob) {
        return lookUp(Set.of(blob)).getOrDefault(blob, new BlobStatus.Unknown());
    }

    /** Looks up several blobs. */
    Map<BlobId, BlobStatus> lookUp(Set<BlobId> blobs);

    /**
     * Reports deleted shards of dead blobs.
     *
     * @return the blobs that are forgotten because these were their last shards
     */
    Set<BlobId> forget(Map<BlobId, List<ShardId>> deletedShards);

    /** Returns false if the blob is no longer live, or its placement has changed since it was read. */
    boolean replace(ShardReplacement replacement);

    /** Returns the first live blobs after {@code after} and up to {@code last}, ordered by id. */
    List<BlobStatus.Live> liveBlobs(BlobId after, BlobId last, int limit);

    /** Returns the shards that are not referenced and are too old to become referenced. */
    Set<ShardId> garbage(DriveId drive, List<ShardId> shards);

    /** Reports corrupt or missing shards, so that the census no longer counts them. */
    int noteBroken(DriveId drive, List<ShardId> shards, String reason);

    /** Withdraws the reports of damage for shards that were read completely. */
    void noteIntact(BlobId blob, List<ShardId> shards);
}
