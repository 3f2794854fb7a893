package dev.anvil.storage.engine.disk;

import dev.anvil.model.DriveId;
import dev.anvil.model.EphemeralMode;
import dev.anvil.nativecode.NativeFiles;
import dev.anvil.nativecode.SystemMessages;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.index.RocksDbStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link DriveDirectory} in a folder of a file system. */
public final class FileSystemDriveDirectory implements DriveDirectory {
    static {
        SystemMessages.useEnglish();
    }

    /** The subfolder for the index, unless that is on another disk. */
    public static final String INDEXES = "index";

    /** Another disk has no reserve for the indexes, and no compaction would free space on it. */
    public static final long MIN_FREE_BESIDE_INDEXES = 64L << 20;

    public static final long DIRECT_READ_BYTES = StagingBuffers.BYTES;

    /** One buffer is filled, three are written, and one contains zeros. */
    public static final long DIRECT_WRITE_BYTES = 5L * StagingBuffers.BYTES;

    /** What bypasses the page cache, if the file system supports it. */
    public enum DirectIo {
        NONE,
        /** The reads that check the drive. */
        READS,
        READS_AND_WRITES
    }

    private final Path folder;
    private final DirectIo directIo;
    private volatile int driveCount;
    private volatile Path indexes;
    private final SharedFileSystemSpace space;
    private final StagingBuffers staging = new StagingBuffers();
    private final Object prefetchLock = new Object();
    private volatile RunBuffers runBuffers = RunBuffers.NONE;
    private volatile @Nullable FileStore fileStore;

    /**
     * @param driveCount how many drives are on this file system; each counts an equal part of its space
     * @param space the same object for all of them
     */
    public FileSystemDriveDirectory(Path folder, DirectIo directIo, int driveCount, SharedFileSystemSpace space) {
        this.folder = folder;
        this.indexes = folder.resolve(INDEXES);
        this.directIo = directIo;
        this.driveCount = driveCount;
        this.space = space;
    }

    /**
     * Creates the folder of a drive, accessible only to the user of this process. An existing folder is not changed.
     */
    public static void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder, ownerOnly(folder, "rwx------"));
    }

    private static FileAttribute<?>[] ownerOnly(Path path, String permissions) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** The next garbage collection frees them. */
    public void dropUnusedBuffers() {
        staging.dropUnused();
    }

    @Override
    public void forEachName(Consumer<String> action) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            forEachName(files, action);
        }
    }

    /** A read error during the iteration is unchecked, but callers handle it like any other I/O error. */
    static void forEachName(Stream<Path> files, Consumer<String> action) throws IOException {
        try {
            files.forEach(file -> action.accept(file.getFileName().toString()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public DriveFile create(String name) throws IOException {
        return openForWriting(name, StandardOpenOption.CREATE_NEW);
    }

    @Override
    public boolean allocate(String name, long bytes) throws IOException {
        if (directIo != DirectIo.READS_AND_WRITES) {
            return false;
        }
        create(name).close();
        boolean allocated = NativeFiles.allocate(folder.resolve(name), bytes);
        if (!allocated) {
            delete(name);
        }
        return allocated;
    }

    @Override
    public DriveFile reopen(String name) throws IOException {
        return openForWriting(name);
    }

    @Override
    public DriveFile open(String name) throws IOException {
        return ChannelFile.complete(openChannel(folder.resolve(name)));
    }

    @Override
    public DriveFile openReadOnly(String name) throws IOException {
        return ChannelFile.complete(FileChannel.open(folder.resolve(name)));
    }

    @Override
    public ReadableFile openUncached(String name) throws IOException {
        ReadableFile direct = directIo != DirectIo.NONE ? DirectReader.open(folder.resolve(name), staging) : null;
        // Without direct I/O, the file is read through the page cache.
        return direct != null ? direct : openReadOnly(name);
    }

    public void setIndexes(Path parentOfIndex) {
        indexes = parentOfIndex;
    }

    /** RocksDB finds its files by their paths. With the id in them, it cannot write to a disk that was swapped in. */
    @Override
    public IndexStore openIndex(DriveId drive) throws IOException {
        Path index = indexes.resolve(drive.toString());
        createFolder(index);
        RocksDbStore store = new RocksDbStore(index);
        if (!indexes.equals(folder.resolve(INDEXES))) {
            store.requireFreeBytes(MIN_FREE_BESIDE_INDEXES);
        }
        return store;
    }

    @Override
    public void prefetch(String name, long from, long upTo) {
        // The pieces of two requests must not alternate in the queue of the disk.
        synchronized (prefetchLock) {
            NativeFiles.prefetch(folder.resolve(name), from, upTo);
        }
    }

    @Override
    public RunBuffers runBuffers() {
        return runBuffers;
    }

    /** Call it before the drive is opened. */
    public void setRotating(RunBuffers buffers) {
        runBuffers = buffers;
    }

    private DriveFile openForWriting(String name, OpenOption... options) throws IOException {
        Path file = folder.resolve(name);
        FileChannel channel = openChannel(file, options);
        try {
            DirectWriter direct = directIo == DirectIo.READS_AND_WRITES ? DirectWriter.open(file, staging) : null;
            ChannelFile channelFile = ChannelFile.forOverwriting(channel, direct);
            return direct != null && channelFile.size() > 0
                    ? new WriteCombiningFile(channelFile, direct, staging)
                    : channelFile;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static FileChannel openChannel(Path file, OpenOption... more) throws IOException {
        Set<OpenOption> options = new HashSet<>(List.of(more));
        options.add(StandardOpenOption.READ);
        options.add(StandardOpenOption.WRITE);
        try {
            return FileChannel.open(file, options, ownerOnly(file, "rw-------"));
        } catch (IOException e) {
            throw ChannelFile.translate(e);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void syncDirectory() throws IOException {
        if (EphemeralMode.isEnabled()) {
            return;
        }
        try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    @Override
    public long usableBytes() throws IOException {
        return fileStore().getUsableSpace();
    }

    @Override
    public long totalBytes() throws IOException {
        return fileStore().getTotalSpace() / driveCount;
    }

    /** To find the file store, the JDK reads the list of all mounts, so this is done once. */
    private FileStore fileStore() throws IOException {
        FileStore known = fileStore;
        if (known == null) {
            known = Files.getFileStore(folder);
            fileStore = known;
        }
        return known;
    }

    @Override
    public int driveCount() {
        return driveCount;
    }

    public void setDriveCount(int count) {
        driveCount = count;
    }

    @Override
    public SharedFileSystemSpace space() {
        return space;
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
