package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Writes new shards for existing blobs. They count only after the catalogue has recorded them. Thread-safe. */
public interface BlobRewriter {
    /**
     * Writes some slots with one read of the blob. Shards that are lost, or whose drives do not answer, are
     * reconstructed from the others.
     *
     * @param lost the slots whose shards are missing or damaged. Their intact units are used where a stripe needs them
     * @param targets drives by slot, which hold no intact shard of the blob
     * @param refusals learns of the targets that do not accept their shards. The others continue
     * @return the new shards that are durable
     * @throws TooFewShardsException if a stripe has too few readable units
     */
    BlobLayout copy(
            BlobLayout blob,
            Set<Integer> lost,
            Map<Integer, DriveId> targets,
            DamageListener damage,
            BiConsumer<DriveId, ShardException> refusals);

    /**
     * Reads the blob and writes its bytes as new shards, one on each drive. When this method returns, all of them are
     * durable; they belong to the blob only after the catalogue has recorded them.
     *
     * @return a layout with the id and the length of the blob, from which the keys of encrypted blobs are derived
     * @throws TooFewShardsException if the blob cannot be read
     * @throws ShardException if a drive does not accept its shard
     */
    BlobLayout rewrite(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage);

    /** Is like {@link #rewrite}, for a blob whose bytes do not come from its shards. */
    BlobLayout recreate(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, Content content);

    /** All bytes of a blob. */
    @FunctionalInterface
    interface Content {
        void writeTo(BlobSink sink) throws IOException;
    }

    /** Deletes new shards that were never sent to the catalogue, or that it has definitely refused. */
    void discard(BlobLayout newShards);
}
