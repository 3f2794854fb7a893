package dev.anvil.runtime.membership;

import dev.anvil.model.DriveId;
import java.util.Optional;

/**
 * A drive as announced by its node. A drive that is not writable still serves reads.
 *
 * @param diskId equal for drives on the same disk, or {@link #UNKNOWN_DISK}
 */
public record DriveView(
        DriveId id,
        long capacityBytes,
        long usedBytes,
        boolean writable,
        boolean readable,
        long diskId,
        Space space,
        Details details) {
    public static final long UNKNOWN_DISK = 0;

    /**
     * With less free space than this share, history and replaced shards are deleted early. It must be sufficient for
     * the writes that arrive until their space is free.
     */
    public static final double SCARCE_SHARE = 0.15;

    /**
     * The space that new shards can use.
     *
     * @param usableBytes this drive's part of the free space above the reserve
     * @param deadBytes the part of the used bytes that compaction can free
     */
    public record Space(long usableBytes, long deadBytes) {}

    /**
     * Where the drive is and what is wrong with it. Empty texts are unknown. Long ones are cut, because they are part
     * of every heartbeat.
     *
     * @param problem why the drive is not writable
     * @param replaced the drive that was in this folder until the last start of the node
     */
    public record Details(String folder, String device, String problem, Optional<DriveId> replaced) {
        public static final Details NONE = new Details("", "", "", Optional.empty());
        private static final int MAX_CHARACTERS = 300;

        public Details {
            folder = cut(folder);
            device = cut(device);
            problem = cut(problem);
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

    /**
     * Returns by how much the free bytes, with those that compaction can free, exceed a share of the space; negative if
     * they are fewer. The space is what Anvil uses plus what it could still use, without the files of other programs.
     */
    public long freeBytesAbove(double share) {
        return space.usableBytes() + space.deadBytes() - Math.round(share * (usedBytes + space.usableBytes()));
    }

    public DriveView asReadOnly() {
        return new DriveView(id, capacityBytes, usedBytes, false, readable, diskId, space, details);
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
                other.details));
    }
}
