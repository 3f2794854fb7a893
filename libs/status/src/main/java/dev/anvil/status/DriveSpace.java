package dev.anvil.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The space of drives. A disk counts once, however many drives and nodes share it.
 *
 * @param usedBytes the space of shards, also on drives that are missing
 * @param freeBytes what new shards can use now: without other files, the reserve, and drives that take no shards
 * @param diskBytes the size of the disks that are in service
 */
public record DriveSpace(long usedBytes, long freeBytes, long diskBytes) {
    /** Nothing is given up at this share. It leaves a store that fills in two years a month to get disks. */
    private static final double WARNING_SHARE = 0.04;

    public static DriveSpace of(Collection<NodeInfo> nodes) {
        long used = 0;
        Map<String, Long> free = new HashMap<>();
        Map<String, Long> size = new HashMap<>();
        for (NodeInfo node : nodes) {
            Map<String, List<NodeInfo.Drive>> disks = node.drives().stream()
                    .filter(drive -> !drive.isGone())
                    .collect(Collectors.groupingBy(NodeInfo.Drive::disk));
            for (Map.Entry<String, List<NodeInfo.Drive>> disk : disks.entrySet()) {
                List<NodeInfo.Drive> drives = disk.getValue();
                used += drives.stream().mapToLong(NodeInfo.Drive::usedBytes).sum();
                // Each drive reports an equal part of the disk. The others can use the part of one that has failed.
                double part = drives.stream()
                        .filter(NodeInfo.Drive::isWritable)
                        .mapToLong(NodeInfo.Drive::freeBytes)
                        .average()
                        .orElse(0);
                free.merge(disk.getKey(), Math.round(part * drives.size()), Math::max);
                // A drive that has failed reports no capacity, but its disk is as large as before.
                drives.stream()
                        .filter(drive -> drive.isWritable() || drive.state() == NodeInfo.State.READ_ONLY)
                        .mapToLong(NodeInfo.Drive::capacityBytes)
                        .average()
                        .ifPresent(each -> size.merge(disk.getKey(), Math.round(each * drives.size()), Math::max));
            }
        }
        return new DriveSpace(used, sum(free), sum(size));
    }

    private static long sum(Map<String, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the space that Anvil uses or could still use. */
    public long totalBytes() {
        return usedBytes + freeBytes;
    }

    /** Returns the space of other programs' files and of the reserves. */
    public long otherBytes() {
        return Math.max(0, diskBytes - totalBytes());
    }

    /** @param unusableBytes the part of the free space that no object can use */
    public boolean isAlmostFull(long unusableBytes) {
        return diskBytes > unusableBytes && freeBytes - unusableBytes <= WARNING_SHARE * (diskBytes - unusableBytes);
    }
}
