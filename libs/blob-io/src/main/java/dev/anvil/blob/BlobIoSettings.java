package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.RedundancyScheme;
import java.time.Duration;

/**
 * Settings of blob I/O.
 *
 * @param unitBytes the size of a unit in new blobs; a stripe has as many units as the scheme has data units
 * @param smallBytes the size up to which a blob is stored as whole copies
 * @param hangTimeout how long a drive may be silent before a write that can do without it gives up on it
 * @param writeTimeout how long a drive may block a write before its shard is abandoned; it may have to spin up
 * @param sealTimeout how long a drive may take to make a shard durable
 * @param suspectTimeout replaces {@code hangTimeout} for a drive whose node membership suspects
 * @param readTimeout how long a read may wait for its next stripe if no other shard can help
 * @param downTimeout how long any read or write waits for a drive that membership considers down; it is still tried,
 * because membership may be wrong
 * @param minHedge the minimum delay before a parity unit is requested instead of a slow one
 * @param maxHedge the maximum of that delay
 * @param readAheadUnits the number of units of one shard that are requested in advance
 */
public record BlobIoSettings(
        int unitBytes,
        int smallBytes,
        Duration hangTimeout,
        Duration writeTimeout,
        Duration sealTimeout,
        Duration suspectTimeout,
        Duration readTimeout,
        Duration downTimeout,
        Duration minHedge,
        Duration maxHedge,
        int readAheadUnits) {
    public static final BlobIoSettings DEFAULT = new BlobIoSettings(
            256 * 1024,
            RedundancyScheme.SMALL_BYTES,
            Duration.ofSeconds(5),
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            Duration.ofSeconds(1),
            Duration.ofSeconds(30),
            Duration.ofSeconds(2),
            Duration.ofMillis(20),
            Duration.ofMillis(500),
            2);

    public BlobIoSettings {
        if (unitBytes < 1024 || unitBytes > BlobLayout.MAX_UNIT_BYTES) {
            throw new IllegalArgumentException(
                    "unitBytes is " + unitBytes + "; choose 1024 to " + BlobLayout.MAX_UNIT_BYTES);
        }
        if (smallBytes < 0 || smallBytes > unitBytes) {
            throw new IllegalArgumentException(
                    "smallBytes is " + smallBytes + "; choose 0 to unitBytes (" + unitBytes + ")");
        }
        requirePositive(hangTimeout, "hangTimeout");
        requirePositive(writeTimeout, "writeTimeout");
        requirePositive(sealTimeout, "sealTimeout");
        requirePositive(suspectTimeout, "suspectTimeout");
        requirePositive(readTimeout, "readTimeout");
        requirePositive(downTimeout, "downTimeout");
        requirePositive(minHedge, "minHedge");
        if (maxHedge.compareTo(minHedge) < 0) {
            throw new IllegalArgumentException(
                    "maxHedge is " + maxHedge + ", but must be at least minHedge (" + minHedge + ")");
        }
        if (readAheadUnits < 1 || readAheadUnits > 16) {
            throw new IllegalArgumentException("readAheadUnits is " + readAheadUnits + "; choose 1 to 16");
        }
    }

    /** Is {@link RedundancyScheme#forLength}, with both limits in proportion to {@code smallBytes}. */
    RedundancyScheme schemeFor(long blobLength, RedundancyScheme ofLargeBlobs) {
        return ofLargeBlobs.forLength(Math.ceilDiv(blobLength * RedundancyScheme.SMALL_BYTES, Math.max(1, smallBytes)));
    }

    private static void requirePositive(Duration duration, String name) {
        if (!duration.isPositive()) {
            throw new IllegalArgumentException(name + " is " + duration + "; it must be positive");
        }
    }
}
