package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import java.util.List;

/** Too few units of a stripe are readable to reconstruct it. The other stripes of the blob may be intact. */
public final class TooFewShardsException extends RuntimeException {
    private final transient List<ShardDamage> damages;
    private final boolean lost;

    /** @param damages the shards that have failed for this stripe */
    public TooFewShardsException(BlobLayout blob, int stripe, List<ShardDamage> damages) {
        super("stripe " + stripe + " of blob " + blob.blob() + " (" + blob.scheme() + ") needs "
                + blob.scheme().data() + " readable shards, but only "
                + (blob.shards().size() - damages.size()) + " are left; failed: " + damages);
        this.damages = List.copyOf(damages);
        long gone = damages.stream()
                .filter(ShardDamage::isLoss)
                .map(ShardDamage::slot)
                .distinct()
                .count();
        this.lost = blob.shards().size() - gone < blob.scheme().data();
    }

    /**
     * Whether the stripe would be unreadable even if every drive responded. Look up the blob again first, because its
     * shards may have moved.
     */
    public boolean isLost() {
        return lost;
    }

    /** The failures. A shard that is unknown to its drive may have moved, so look up the blob again. */
    public List<ShardDamage> damages() {
        return damages;
    }
}
