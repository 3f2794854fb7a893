package dev.anvil.storage.drive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares the file systems that the machine should have with those that are mounted. Unlike
 * {@link KnownFolders}, this also works if no drive of the node is available.
 *
 * @param expected a file in the format of /etc/fstab
 * @param mounted a file in the format of /proc/mounts
 */
record MissingMountDetector(Path expected, Path mounted) {
    static final MissingMountDetector OF_THIS_MACHINE =
            new MissingMountDetector(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

    /** Returns the mount point at or above the folder whose file system is not mounted. Empty without the tables. */
    Optional<Path> missingMount(Path folder) throws IOException {
        if (!Files.isReadable(expected) || !Files.isReadable(mounted)) {
            return Optional.empty();
        }
        Path location = resolveLinks(folder);
        List<Path> present = mountPoints(mounted);
        for (Path listed : mountPoints(expected)) {
            Path mountPoint = resolveLinks(listed);
            // In a chroot, the root is not among the mounts.
            if (mountPoint.getParent() != null
                    && location.startsWith(mountPoint)
                    && present.stream()
                            .noneMatch(other -> other.startsWith(mountPoint) && location.startsWith(other))) {
                return Optional.of(mountPoint);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a local disk is mounted exactly there. Does not touch the path. */
    boolean hasDiskAt(Path folder) throws IOException {
        return Files.isReadable(mounted)
                && mountPoints(
                                mounted,
                                fields -> fields[0].startsWith("/dev/") || fields[fields.length - 1].startsWith("zfs "))
                        .contains(folder);
    }

    private static List<Path> mountPoints(Path table) throws IOException {
        return mountPoints(table, _ -> true);
    }

    private static List<Path> mountPoints(Path table, Predicate<String[]> wanted) throws IOException {
        return new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.strip().split("\\s+", 3))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/"))
                .filter(wanted)
                .flatMap(fields -> path(fields[1].replace("\\040", " ")).stream())
                .toList();
    }

    /** A name that the character set of this process cannot express is not that of a drive. */
    private static Optional<Path> path(String name) {
        try {
            return Optional.of(Path.of(name));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Resolves the links in the part of the path that exists. */
    private static Path resolveLinks(Path path) throws IOException {
        Path parent = path.getParent();
        return parent == null || Files.exists(path)
                ? path.toRealPath()
                : resolveLinks(parent).resolve(path.getFileName());
    }
}
