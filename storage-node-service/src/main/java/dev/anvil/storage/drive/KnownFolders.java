package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which drive was in which folder when it was last open. A disk that is broken or not mounted cannot identify
 * itself, so each drive of a node stores the ids of all of them. Without this record, the empty mount point of a
 * missing disk would become a new drive.
 *
 * @param at when this was written; the newest copy counts
 * @param mountPoints where the file systems of the folders were mounted
 */
record KnownFolders(Instant at, Map<Path, DriveId> drives, Set<Path> mountPoints) {
    static final KnownFolders NONE = new KnownFolders(Instant.EPOCH, Map.of(), Set.of());

    private static final Logger LOG = LoggerFactory.getLogger(KnownFolders.class);
    static final String NAME = "drives-of-this-node";
    private static final String TEMPORARY_NAME = NAME + ".new";
    /** Starts the line of a mount point. The lines of drives start with their ids. */
    private static final String MOUNT_POINT = "mount-point";

    KnownFolders {
        drives = Map.copyOf(drives);
        mountPoints = Set.copyOf(mountPoints);
    }

    static KnownFolders readFrom(Collection<Path> folders) {
        return folders.stream()
                .map(KnownFolders::read)
                .flatMap(Optional::stream)
                .max(Comparator.comparing(KnownFolders::at))
                .orElse(NONE);
    }

    KnownFolders without(Path folder) {
        Map<Path, DriveId> others = new HashMap<>(drives);
        others.remove(folder);
        return new KnownFolders(at, others, mountPoints);
    }

    Optional<DriveId> in(Path folder) {
        return Optional.ofNullable(drives.get(folder));
    }

    /**
     * Returns the missing drive whose place each empty folder takes. It is the one that was in that folder, or else
     * one that has lost its folder, because the disks are mounted in another order or at other paths now.
     *
     * @param found the drives that are present, by their folders
     */
    Map<Path, DriveId> replacedBy(List<Path> empty, Map<Path, DriveId> found, List<Path> configured) {
        Map<Path, DriveId> missing = new TreeMap<>(drives);
        missing.values().removeAll(found.values());
        Iterator<DriveId> displaced = missing.entrySet().stream()
                .filter(drive -> found.containsKey(drive.getKey()) || !configured.contains(drive.getKey()))
                .map(Map.Entry::getValue)
                .iterator();
        Map<Path, DriveId> replaced = new HashMap<>();
        for (Path folder : empty) {
            if (missing.containsKey(folder)) {
                replaced.put(folder, missing.get(folder));
            } else if (displaced.hasNext()) {
                replaced.put(folder, displaced.next());
            }
        }
        return replaced;
    }

    /** Returns the mount point at or above the folder that had a disk, which is not mounted now. */
    Optional<Path> missingMount(Path folder) {
        return mountPoints.stream()
                .filter(mountPoint -> folder.startsWith(mountPoint))
                .filter(mountPoint ->
                        !SharedFileSystemDetector.mountPointOf(folder).startsWith(mountPoint))
                .findAny();
    }

    /**
     * Returns the record with the drives that are open now, and writes it to the open drives that have an older one.
     */
    KnownFolders update(List<LocalDrive.Open> open, Instant now) {
        Map<Path, DriveId> known = new HashMap<>(drives);
        open.forEach(drive -> known.values().remove(drive.id()));
        open.forEach(drive -> known.put(drive.folder(), drive.id()));
        // The folder of a failed drive may contain another disk by now, or none.
        List<Path> healthy = open.stream()
                .filter(drive -> drive.drive().status().failure().isEmpty())
                .map(LocalDrive.Open::folder)
                .toList();
        Set<Path> mounted = new HashSet<>(mountPoints);
        healthy.forEach(folder -> mounted.removeIf(folder::startsWith));
        healthy.stream().map(SharedFileSystemDetector::mountPointOf).forEach(mounted::add);
        KnownFolders updated = new KnownFolders(now, known, mounted);
        for (Path folder : healthy) {
            if (read(folder).filter(updated::hasSameDrives).isEmpty()) {
                updated.write(folder);
            }
        }
        return updated;
    }

    private boolean hasSameDrives(KnownFolders other) {
        return drives.equals(other.drives) && mountPoints.equals(other.mountPoints);
    }

    private static Optional<KnownFolders> read(Path folder) {
        Path file = folder.resolve(NAME);
        try {
            if (Files.notExists(file)) {
                return Optional.empty();
            }
            List<String> lines = Files.readAllLines(file);
            Map<Path, DriveId> drives = new HashMap<>();
            Set<Path> mountPoints = new HashSet<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] fields = line.split(" ", 2);
                if (fields[0].equals(MOUNT_POINT)) {
                    mountPoints.add(Path.of(fields[1]));
                } else {
                    drives.put(Path.of(fields[1]), DriveId.parse(fields[0]));
                }
            }
            return Optional.of(new KnownFolders(Instant.parse(lines.getFirst()), drives, mountPoints));
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the list of known drives {}; creating it again: {}", file, e.toString());
            return Optional.empty();
        }
    }

    private void write(Path folder) {
        StringBuilder text = new StringBuilder(at.toString()).append('\n');
        drives.forEach(
                (path, drive) -> text.append(drive).append(' ').append(path).append('\n'));
        mountPoints.forEach(
                path -> text.append(MOUNT_POINT).append(' ').append(path).append('\n'));
        Path temporaryFile = folder.resolve(TEMPORARY_NAME);
        try {
            try (FileChannel channel = FileChannel.open(
                    temporaryFile,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)));
                channel.force(true);
            }
            Files.move(temporaryFile, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("Cannot write the list of known drives to {}: {}", folder, e.toString());
        }
    }
}
