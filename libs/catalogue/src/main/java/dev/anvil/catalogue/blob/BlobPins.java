package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobId;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Keeps blobs that are being read although their object was overwritten or deleted. */
public interface BlobPins {
    int MAX_BLOBS = 1_000;

    /**
     * @param dead the blobs that would otherwise have been deleted
     * @param pinnedFor how long they are kept from now on; zero if blobs are not kept for readers
     */
    record PinResult(Set<BlobId> dead, Duration pinnedFor) {}

    /** @param blobs at most {@link #MAX_BLOBS} */
    PinResult pin(List<BlobId> blobs);
}
