package dev.anvil.storage.engine;

import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Reads and writes the superblock of a drive. Every change creates a new file; the intact file with the highest number
 * counts. The epoch may change twice a minute, so the usual change is made and found without listing the folder.
 */
public final class SuperblockStore {
    private static final String PREFIX = "superblock-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{8,18}");
    private static final int COPIES = 2;
    private static final int MAX_SIZE = 4096;

    private final DriveDirectory directory;
    /** The number of the file that was read last, or 0. */
    private long lastRead;

    /** The numbers of the only files that the last write has left, from the highest. Is empty if that write failed. */
    private List<Long> lastWritten = List.of();

    public SuperblockStore(DriveDirectory directory) {
        this.directory = directory;
    }

    /** Returns a store for looking at a folder whose drive is not open, or is open in a storage node. */
    public static SuperblockStore in(Path folder) {
        return new SuperblockStore(new FileSystemDriveDirectory(
                folder, FileSystemDriveDirectory.DirectIo.NONE, 1, new SharedFileSystemSpace()));
    }

    /** Like {@link #read}, but lists the folder only if the file that was read last and its successor are gone. */
    public Optional<Superblock> readAgain() throws IOException {
        Optional<Superblock> unchanged = readLastVersion();
        return unchanged.isPresent() ? unchanged : read();
    }

    /** Returns empty if the folder does not contain a drive. */
    public Optional<Superblock> read() throws IOException {
        DriveListing listing = DriveListing.of(directory);
        Optional<Superblock> intact = highestIntact(versions(listing.others()));
        if (intact.isPresent()) {
            return intact;
        }
        if (listing.hasSegments()) {
            throw new DriveRefused(
                    "the folder contains segments: " + directory
                            + ", but no intact superblock: restore the superblock file, or move the folder away to start with an empty drive");
        }
        return Optional.empty();
    }

    /**
     * Reads the superblock of an open drive and rewrites files that were damaged in the meantime. Returns empty if the
     * folder no longer exists. Lists the folder only if the file that was read last has changed, because a large drive
     * has a hundred thousand files.
     */
    Optional<Superblock> readOrRestore(Superblock known) throws IOException {
        Optional<Superblock> unchanged = readLastVersion();
        if (unchanged.isPresent()) {
            return unchanged;
        }
        DriveListing listing = DriveListing.of(directory);
        if (!listing.hasSegments() && listing.others().stream().noneMatch(name -> name.startsWith(PREFIX))) {
            return Optional.empty();
        }
        Optional<Superblock> intact = highestIntact(versions(listing.others()));
        if (intact.isEmpty()) {
            write(known);
        }
        return intact.or(() -> Optional.of(known));
    }

    /** Writes two copies, because a drive without a superblock cannot be opened. */
    public void write(Superblock superblock) throws IOException {
        boolean unchanged =
                !lastWritten.isEmpty() && tryRead(lastWritten.getFirst()).isPresent();
        List<Long> older =
                unchanged ? lastWritten : versions(DriveListing.of(directory).others());
        lastWritten = List.of();
        long version = older.isEmpty() ? 1 : older.getFirst() + 1;
        for (int copy = 0; copy < COPIES; copy++) {
            try (DriveFile file = directory.create(nameOf(version + copy))) {
                file.write(0, superblock.encode());
                file.sync();
            } catch (DiskFullException e) {
                // The write will be repeated, and each attempt would leave its files behind.
                for (int written = 0; written <= copy; written++) {
                    directory.delete(nameOf(version + written));
                }
                throw e;
            }
        }
        directory.syncDirectory();
        for (long old : older) {
            directory.delete(nameOf(old));
        }
        directory.syncDirectory();
        lastWritten =
                LongStream.range(version, version + COPIES).boxed().toList().reversed();
    }

    /** Returns whether the device answers with errors. That is not known if the files are merely gone. */
    boolean areUnreadable() {
        try {
            List<Long> versions = versions(DriveListing.of(directory).others());
            return !versions.isEmpty() && versions.stream().noneMatch(this::isReadable);
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    private boolean isReadable(long version) {
        try (ReadableFile file = directory.openUncached(nameOf(version))) {
            file.read(0, ByteBuffer.allocate(MAX_SIZE));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Optional<Superblock> readLastVersion() {
        return lastRead == 0 ? Optional.empty() : tryRead(lastRead).or(() -> tryRead(lastRead + COPIES));
    }

    private Optional<Superblock> tryRead(long version) {
        try {
            return readFile(version);
        } catch (IOException _) {
            // The file may have been replaced. The caller reads all files and reports errors.
            return Optional.empty();
        }
    }

    /** An unreadable file is an error only if no other one is intact. */
    private Optional<Superblock> highestIntact(List<Long> versions) throws IOException {
        IOException unreadable = null;
        for (long version : versions) {
            try {
                Optional<Superblock> superblock = readFile(version);
                if (superblock.isPresent()) {
                    return superblock;
                }
            } catch (IOException e) {
                unreadable = e;
            }
        }
        if (unreadable != null) {
            throw unreadable;
        }
        return Optional.empty();
    }

    private Optional<Superblock> readFile(long version) throws IOException {
        try (DriveFile file = directory.open(nameOf(version))) {
            ByteBuffer buffer = ByteBuffer.allocate(MAX_SIZE);
            file.read(0, buffer);
            Optional<Superblock> intact = Superblock.decode(buffer.flip());
            if (intact.isPresent()) {
                lastRead = version;
            }
            return intact;
        }
    }

    private static List<Long> versions(List<String> names) {
        return names.stream()
                .filter(name -> NAME.matcher(name).matches())
                .map(name -> Long.valueOf(name.substring(PREFIX.length())))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private static String nameOf(long version) {
        return PREFIX + String.format(Locale.ROOT, "%08d", version);
    }
}
