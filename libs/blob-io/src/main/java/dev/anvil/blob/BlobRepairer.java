package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;

/** Reconstructs lost shards. Thread-safe. */
public interface BlobRepairer {
    /**
     * Reconstructs a shard from the others and writes it with a new shard id. When this method returns, the shard is
     * durable; it belongs to the blob only after the catalogue has recorded it.
     *
     * @param target a drive that holds no other shard of the blob
     * @param betweenStripes may pause the work for a moment
     * @throws TooFewShardsException if fewer other shards are readable than the scheme has data units
     * @throws ShardException if the target drive does not accept the shard
     */
    ShardPlacement rebuild(BlobLayout blob, int slot, DriveId target, DamageListener damage, Runnable betweenStripes);

    /** Reconstructs a shard without pauses. */
    default ShardPlacement rebuild(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        return rebuild(blob, slot, target, damage, () -> {});
    }

    /**
     * Moves a shard to another drive: copies it from its current drive or, if that does not respond, reconstructs it
     * from the others. Unlike {@link #rebuild} this works if it is the only copy.
     */
    ShardPlacement move(BlobLayout blob, int slot, DriveId target, DamageListener damage);
}
