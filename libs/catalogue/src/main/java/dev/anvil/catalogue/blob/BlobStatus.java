package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobLayout;
import java.time.Duration;

/** The state of a blob when the catalogue was asked: {@code Live → Dead → Unknown}, never backwards. */
public sealed interface BlobStatus {
    /** A blob with shards that are not deleted. */
    sealed interface Known extends BlobStatus permits Live, Dead {
        BlobLayout layout();
    }

    /**
     * A blob that is referenced.
     *
     * @param placementVersion changes whenever the location of a shard changes
     * @param damaged whether one of its present shards was reported as corrupt or missing
     */
    record Live(BlobLayout layout, int placementVersion, boolean damaged) implements Known {
        public Live(BlobLayout layout, int placementVersion) {
            this(layout, placementVersion, false);
        }
    }

    /**
     * A blob that is not referenced and never will be again.
     *
     * @param layout the shards whose deletion is not confirmed yet
     * @param reclaimableIn how long the shards must stay for concurrent readers; zero if they may be deleted
     */
    record Dead(BlobLayout layout, Duration reclaimableIn) implements Known {
        public boolean isReclaimable() {
            return reclaimableIn.isZero();
        }
    }

    /** A blob that was never committed, or whose shards are all deleted. */
    record Unknown() implements BlobStatus {}
}
