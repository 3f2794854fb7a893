package dev.anvil.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.RedundancyScheme;

/**
 * Thrown if a blob could not be written, because too few drives accepted its shards. Another attempt may find other
 * drives.
 */
public final class TooFewDrivesException extends RuntimeException {
    private final boolean outOfSpace;

    TooFewDrivesException(BlobId blob, RedundancyScheme scheme, int written, String failures, boolean outOfSpace) {
        this(
                "blob " + blob + " (" + scheme + ") needs " + scheme.writeQuorum() + " durable shards, but only "
                        + written + " could be written" + (failures.isEmpty() ? "" : ": " + failures),
                outOfSpace);
    }

    TooFewDrivesException(String message, boolean outOfSpace) {
        super(message);
        this.outOfSpace = outOfSpace;
    }

    /** Returns whether the write failed only because drives are full. */
    public boolean isOutOfSpace() {
        return outOfSpace;
    }
}
