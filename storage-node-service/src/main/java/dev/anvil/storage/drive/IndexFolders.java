package dev.anvil.storage.drive;

import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.disk.DriveProbe;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Keeps the indexes of drives on an SSD. A drive rebuilds an index that is missing or does not match its segments, so
 * the loss of the SSD costs only time (ADR 76).
 *
 * @param root the folder on the SSD, which gets {@code indexes/NODE/DRIVE}
 * @param automatic whether only rotating drives use it
 */
record IndexFolders(Optional<Path> root, boolean automatic) {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFolders.class);

    /** The catalogue may share the SSD, and needs its space more. */
    private static final long MIN_FREE_BYTES = 2L << 30;

    private static final long MIN_FREE_BYTES_TO_STAY = 4 * FileSystemDriveDirectory.MIN_FREE_BESIDE_INDEXES;

    static IndexFolders of(String setting, Optional<Path> dataFolder, Predicate<Path> isOnSsd) {
        return switch (setting) {
            case "" -> new IndexFolders(dataFolder.filter(isOnSsd), true);
            case "off" -> new IndexFolders(Optional.empty(), false);
            default -> new IndexFolders(Optional.of(Path.of(setting)), false);
        };
    }

    /** Returns the parent folder for the index of a closed drive, or empty if the drive keeps it. */
    Optional<Path> prepare(Path drive, Superblock superblock, boolean rotating) throws IOException {
        if (root.isEmpty() || (automatic && !rotating)) {
            return Optional.empty();
        }
        Path parent = folderOf(superblock.node());
        Path index = parent.resolve(superblock.drive().toString());
        Path own = drive.resolve(FileSystemDriveDirectory.INDEXES).resolve(index.getFileName());
        try {
            if (Files.exists(own) || !Files.exists(index)) {
                // An index on the drive is the newer one.
                replace(index, own, root.get(), MIN_FREE_BYTES);
            } else if (Files.getFileStore(index).getUsableSpace() < MIN_FREE_BYTES_TO_STAY) {
                LOG.warn("An index returns to its drive: {}: {} is nearly full", drive, root.get());
                replace(own, index, drive, 0);
                FileSystemUtils.deleteRecursively(index);
                return Optional.empty();
            }
            DriveProbe.run(new FileSystemDriveDirectory(index, DirectIo.NONE, 1, new SharedFileSystemSpace()));
        } catch (IOException e) {
            LOG.warn("A drive keeps its own index: {}: {} cannot be used: {}", drive, root.get(), FailureMessage.of(e));
            return Optional.empty();
        }
        FileSystemUtils.deleteRecursively(own);
        return Optional.of(parent);
    }

    /** Returns the warning for a drive that keeps its index, if an operator has chosen another folder for it. */
    Optional<String> warningIfUnused() {
        return root.filter(_ -> !automatic)
                .map(folder -> "the disk of " + folder + " has failed or lacks space, so the index is on the drive"
                        + " until the next start");
    }

    /** Copying an index saves a rebuild, which also repairs an incomplete copy. */
    private static void replace(Path index, Path source, Path disk, long keptFree) throws IOException {
        FileSystemUtils.deleteRecursively(index);
        File[] files = Objects.requireNonNullElse(source.toFile().listFiles(), new File[0]);
        long needed = keptFree + Stream.of(files).mapToLong(File::length).sum();
        if (Files.getFileStore(disk).getUsableSpace() < needed) {
            throw new IOException("less than " + (needed >> 20) + " MiB are free in " + disk);
        }
        FileSystemDriveDirectory.createFolder(index);
        for (File file : files) {
            Path copy = Files.copy(file.toPath(), index.resolve(file.getName()));
            try (FileChannel channel = FileChannel.open(copy)) {
                channel.force(true);
            }
        }
    }

    /** Deletes the indexes of drives that were replaced or removed. No drive may be added meanwhile. */
    void deleteUnused(LocalDrives drives) {
        Set<String> used =
                drives.known().keySet().stream().map(DriveId::toString).collect(Collectors.toSet());
        File[] indexes =
                root.map(_ -> folderOf(drives.node()).toFile().listFiles()).orElse(new File[0]);
        for (File index : indexes) {
            if (!used.contains(index.getName()) && !FileSystemUtils.deleteRecursively(index)) {
                LOG.warn("Cannot delete the index of a former drive: {}", index);
            }
        }
    }

    private Path folderOf(NodeId node) {
        return root.orElseThrow().resolve("indexes").resolve(node.toString());
    }
}
