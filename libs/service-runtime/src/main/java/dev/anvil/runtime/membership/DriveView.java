package dev.anvil.runtime.membership;

import dev.anvil.model.DriveId;
import java.util.Optional;
import java.util.UUID;

/**
 * A drive as announced by its node. A drive that is not writable still serves reads.
 *
 * @param diskId equal for drives on the same disk, or {@link #UNKNOWN_DISK}
 * @param latencyMicros how long the disk needs to flush a block; 0 if that was not measured
 * @param slow whether the disk is much slower than its peers
 * @param rotating whether the node treats the disk as one that seeks
 */
public record DriveView(
        DriveId id,
        long capacityBytes,
        long usedBytes,
        boolean writable,
        boolean readable,
        long diskId,
        Space space,
        Details details,
        long latencyMicros,
        boolean slow,
        boolean rotating) {
    public static final long UNKNOWN_DISK = 0;

    /** A drive copies a segment to gain less than this part of it only until it has room for one segment. */
    private static final int LASTING_GARBAGE_DIVISOR = 20;

    /** Even a full drive does not copy a segment to gain less than this part of it. */
    private static final int PERMANENT_GARBAGE_DIVISOR = 64;

    /**
     * The space that new shards can use.
     *
     * @param usableBytes this drive's part of the free space above the reserve
     * @param deadBytes the part of the used bytes that compaction can free
     * @param indexBytes the size of the drive's index, which is not part of the used bytes
     * @param preparedBytes what files occupy in advance for new shards, which is not part of them either
     */
    public record Space(long usableBytes, long deadBytes, long indexBytes, long preparedBytes) {
        public Space(long usableBytes, long deadBytes) {
            this(usableBytes, deadBytes, 0, 0);
        }
    }

    /**
     * Where the drive is and what is wrong with it. Empty texts are unknown. Long ones are cut, because they are part
     * of every heartbeat.
     *
     * @param problem why the drive is not writable, how far it has loaded, or the warnings of a drive that works
     * @param replaced the drive that was in this folder until the last start of the node, or on its predecessor
     * @param loading whether the drive makes progress in loading or rebuilding its index, after which it is readable
     * @param catalogue the catalogue that the drive belongs to; empty if it is unused or cannot be read
     */
    public record Details(
            String folder,
            String device,
            String problem,
            Optional<DriveId> replaced,
            boolean loading,
            Optional<UUID> catalogue) {
        public static final Details NONE = new Details("", "", "", Optional.empty(), false);
        private static final int MAX_CHARACTERS = 300;

        public Details {
            folder = cut(folder);
            device = cut(device);
            problem = cut(problem);
        }

        /** For a drive that belongs to no catalogue. */
        public Details(String folder, String device, String problem, Optional<DriveId> replaced, boolean loading) {
            this(folder, device, problem, replaced, loading, Optional.empty());
        }

        private static String cut(String text) {
            return text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) : text;
        }
    }

    public DriveView {
        if (capacityBytes < 0 || usedBytes < 0) {
            throw new IllegalArgumentException("drive " + id + " cannot have " + capacityBytes
                    + " bytes of capacity and " + usedBytes + " bytes in use");
        }
    }

    /** For a drive whose speed is not known. */
    public DriveView(
            DriveId id,
            long capacityBytes,
            long usedBytes,
            boolean writable,
            boolean readable,
            long diskId,
            Space space,
            Details details) {
        this(id, capacityBytes, usedBytes, writable, readable, diskId, space, details, 0, false, false);
    }

    /** For a drive that has its file system to itself. */
    public DriveView(DriveId id, long capacityBytes, long usedBytes, boolean writable, boolean readable) {
        this(
                id,
                capacityBytes,
                usedBytes,
                writable,
                readable,
                UNKNOWN_DISK,
                new Space(Math.max(0, capacityBytes - usedBytes), 0),
                Details.NONE);
    }

    public long headroom() {
        return Headroom.forDriveOf(usedBytes + space.usableBytes());
    }

    /** Returns the usable bytes, with those that compaction is certain to free before the drive is full. */
    public long freeBytes() {
        return space.usableBytes() + Math.max(0, space.deadBytes() - usedBytes / LASTING_GARBAGE_DIVISOR);
    }

    /** Includes the garbage that only a full drive frees, one segment at a time. */
    public long bytesUntilFull() {
        return space.usableBytes() + Math.max(0, space.deadBytes() - usedBytes / PERMANENT_GARBAGE_DIVISOR);
    }

    /** Is negative if the drive is nearly full. */
    public long bytesAboveHeadroom() {
        return freeBytes() - headroom();
    }

    /** Drains and rebalancing plan with a second headroom, so that the writes beside them do not cost history. */
    public long bytesForMoves() {
        return bytesAboveHeadroom() - headroom();
    }

    /** Returns whether the drive is readable, or will be when it has loaded. */
    public boolean isPresent() {
        return readable || details.loading();
    }

    public DriveView asReadOnly() {
        return new DriveView(
                id, capacityBytes, usedBytes, false, readable, diskId, space, details, latencyMicros, slow, rotating);
    }

    public DriveView replacing(DriveId former) {
        Details changed = new Details(
                details.folder,
                details.device,
                details.problem,
                Optional.of(former),
                details.loading,
                details.catalogue);
        return new DriveView(
                id,
                capacityBytes,
                usedBytes,
                writable,
                readable,
                diskId,
                space,
                changed,
                latencyMicros,
                slow,
                rotating);
    }

    /** Returns whether the drives differ only in their usage, which changes constantly and is not urgent. */
    public boolean differsOnlyInUse(DriveView other) {
        return equals(new DriveView(
                other.id,
                other.capacityBytes,
                usedBytes,
                other.writable,
                other.readable,
                other.diskId,
                space,
                other.details,
                latencyMicros,
                other.slow,
                other.rotating));
    }
}
