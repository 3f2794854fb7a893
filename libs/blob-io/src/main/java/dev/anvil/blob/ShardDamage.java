package dev.anvil.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.ShardPlacement;

/** A shard that could not be read, with the reason. */
public record ShardDamage(BlobId blob, int slot, ShardPlacement shard, ShardFailure failure) {
    /**
     * Returns whether the shard or one of its units is lost, so that the shard must be reconstructed. A drive that does
     * not respond may return with its shards. An unknown shard may have been moved, so look up the blob again before
     * treating the shard as lost.
     */
    public boolean isLoss() {
        return switch (failure) {
            case CORRUPT, SHARD_UNKNOWN -> true;
            case DRIVE_UNKNOWN,
                    DRIVE_FOREIGN,
                    DRIVE_FAILED,
                    DRIVE_FULL,
                    DRIVE_BUSY,
                    UNREACHABLE,
                    OUT_OF_ORDER,
                    EXPIRED -> false;
        };
    }
}
