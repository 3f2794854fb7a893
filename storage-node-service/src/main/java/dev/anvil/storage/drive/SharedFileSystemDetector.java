package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Detects drives that are folders of the same file system, as on a laptop, and therefore share its free space. */
final class SharedFileSystemDetector {
    private static final Optional<String> BOOT_ID = readBootId();

    private SharedFileSystemDetector() {}

    /** How many of the drives are on the same file system as the given one; 1 if this is unknown. */
    static int countDrives(Path drive, List<Path> drives) {
        Optional<Object> device = device(drive);
        long count = device.isEmpty()
                ? 0
                : drives.stream().filter(other -> device(other).equals(device)).count();
        return Math.max(1, (int) count);
    }

    /** Whether the folder is on another file system than its parent. This includes a link to another disk. */
    static boolean isMountPoint(Path folder) {
        Path parent = folder.toAbsolutePath().getParent();
        return parent == null || !device(folder).equals(device(parent));
    }

    /** Returns the nearest mount point at or above the folder, which has an absolute path. */
    static Path mountPointOf(Path folder) {
        Path parent = folder.getParent();
        return parent == null || isMountPoint(folder) ? folder : mountPointOf(parent);
    }

    /** Identifies the file system. Empty if the folder does not exist or the platform has no device ids. */
    static Optional<Object> device(Path folder) {
        try {
            return Optional.of(Files.getAttribute(folder, "unix:dev"));
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    /** Returns empty if the platform does not tell. */
    static Optional<Disk> disk(Path folder) {
        try {
            return Optional.of(Disk.of(folder));
        } catch (IOException | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    /**
     * Identifies the {@link Disk} among those of all machines. On Linux, all nodes and containers of a machine get the
     * same id for it; elsewhere only the drives of one node do. Overlapping disks of a node get the same id.
     */
    static long diskId(Disk disk, List<Disk> disksOfNode, NodeId node) {
        String name = BOOT_ID.orElseGet(node::toString) + " "
                + disk.mergedWith(disksOfNode).name();
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }

    private static Optional<String> readBootId() {
        try {
            return Optional.of(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
