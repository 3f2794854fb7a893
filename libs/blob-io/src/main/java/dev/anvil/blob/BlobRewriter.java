package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.List;

/** Encodes the content of existing blobs with another scheme. Thread-safe. */
public interface BlobRewriter {
    /**
     * Reads the blob and writes its bytes as new shards, one on each drive. When this method returns, all of them are
     * durable; they belong to the blob only after the catalogue has recorded them.
     *
     * @return a layout with the id and the length of the blob, from which the keys of encrypted blobs are derived
     * @throws TooFewShardsException if the blob cannot be read
     * @throws ShardException if a drive does not accept its shard
     */
    BlobLayout rewrite(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage);

    /** Deletes new shards that were never sent to the catalogue, or that it has definitely refused. */
    void discard(BlobLayout newShards);
}
