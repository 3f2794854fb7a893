package dev.anvil.model;

import java.util.Collection;
import java.util.Collections;

/**
 * The redundancy of a blob: {@code data} units contain its bytes, {@code parity} units protect them. With one data unit
 * the parity units are plain copies. Every blob records its own scheme, so schemes can differ between blobs and change
 * over time.
 */
public record RedundancyScheme(int data, int parity) {
    public static final int MAX_SHARDS = 32;

    /** Blobs up to this length are stored {@linkplain #asCopies() as copies}. */
    public static final int SMALL_BYTES = 64 << 10;

    /** Blobs up to this length are {@linkplain #narrowed() narrowed}. It includes 256 KiB after encryption. */
    public static final int MEDIUM_BYTES = 257 << 10;

    public RedundancyScheme {
        if (data < 1 || parity < 0 || data + parity > MAX_SHARDS) {
            throw new IllegalArgumentException("invalid scheme: " + data + "+" + parity
                    + " (at least one data shard, at most " + MAX_SHARDS + " shards in total)");
        }
    }

    public static RedundancyScheme copies(int count) {
        return new RedundancyScheme(1, count - 1);
    }

    /** Returns the scheme for a region with this number of drives: one copy, several copies, 2+2, 4+2 or 8+4. */
    public static RedundancyScheme forDrives(int drives) {
        if (drives < 1) {
            throw new IllegalArgumentException("at least one drive is required");
        }
        if (drives <= 3) {
            return copies(drives);
        }
        if (drives <= 5) {
            return new RedundancyScheme(2, 2);
        }
        return drives < 12 ? new RedundancyScheme(4, 2) : new RedundancyScheme(8, 4);
    }

    /**
     * Returns the scheme for a write while only {@code drives} drives accept new shards. This is a narrower scheme if
     * it tolerates as many losses, or at least one and more than this one would with these drives.
     * Otherwise it is this one, whose missing shards are added later.
     */
    public RedundancyScheme forAvailableDrives(int drives) {
        if (drives >= shards() || drives < 1) {
            return this;
        }
        RedundancyScheme narrower = forDrives(drives);
        boolean isAsSafe = narrower.parity >= parity;
        boolean isNecessary = (drives < writeQuorum() || drives - data < narrower.parity) && narrower.parity >= 1;
        return isAsSafe || isNecessary ? narrower : this;
    }

    /**
     * Returns this scheme, or the widest narrower one with which a blob survives the loss of any one node. With fewer
     * than three nodes it is always this one.
     *
     * @param drivesPerNode the number of drives of each node that has any
     */
    public RedundancyScheme forNodes(Collection<Integer> drivesPerNode) {
        if (drivesPerNode.size() < 3 || isCopies()) {
            return this;
        }
        int drives = 0;
        int largestNode = 0;
        int safeShards = 0;
        for (int ofNode : drivesPerNode) {
            drives += ofNode;
            largestNode = Math.max(largestNode, ofNode);
            safeShards += Math.min(ofNode, parity);
        }
        boolean survives = drives < shards() ? drives - largestNode >= data : safeShards >= shards();
        return survives ? this : forDrives(Math.min(drives, shards() - 1)).forNodes(drivesPerNode);
    }

    /**
     * Returns the scheme for a cluster of three or more nodes. If only two of them take shards, each gets enough for a
     * read, so that either may stop as soon as the third is back. A rolling restart relies on this.
     *
     * @param drivesPerNode the number of available drives of each node that has any
     */
    public RedundancyScheme forRemainingNodes(Collection<Integer> drivesPerNode) {
        if (drivesPerNode.size() != 2 || isCopies()) {
            return this;
        }
        int perNode = Integer.highestOneBit(Math.min(parity, Collections.min(drivesPerNode)));
        return perNode > 1
                ? new RedundancyScheme(perNode, perNode)
                : copies(1 + Math.min(2, Collections.max(drivesPerNode)));
    }

    /** Returns the scheme that tolerates as many losses with whole copies, which is cheaper for small objects. */
    public RedundancyScheme asCopies() {
        return copies(parity + 1);
    }

    /** Returns the scheme that tolerates as many losses with the fewest seeks, in at most twice the blob's size. */
    public RedundancyScheme narrowed() {
        return new RedundancyScheme(Math.min(data, Math.max(2, parity)), parity);
    }

    /** Returns the scheme for a blob of this length, if large blobs get this one (ADR 3). */
    public RedundancyScheme forLength(long blobLength) {
        if (blobLength > MEDIUM_BYTES) {
            return this;
        }
        return blobLength > SMALL_BYTES ? narrowed() : asCopies();
    }

    public int shards() {
        return data + parity;
    }

    /** Returns the size of each shard of a blob of this length. */
    public long shardBytes(long blobLength) {
        return Math.ceilDiv(blobLength, data);
    }

    public boolean isCopies() {
        return data == 1;
    }

    /**
     * Returns the number of durable shards below which a write fails, however many drives have failed: one more than a
     * read needs. Of copies, all but one must be durable, but at least one.
     */
    public int writeQuorum() {
        if (parity == 0) {
            return data;
        }
        return isCopies() ? Math.max(1, shards() - 1) : data + 1;
    }

    @Override
    public String toString() {
        return isCopies() ? shards() + (shards() == 1 ? " copy" : " copies") : data + "+" + parity;
    }
}
