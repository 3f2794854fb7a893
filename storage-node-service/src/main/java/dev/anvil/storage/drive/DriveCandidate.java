package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.FailureMessage;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.StorageFailure.FormatRefused;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.SuperblockStore;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A folder that an operator offers as a drive. Its checks write nothing, and throw {@link DriveRefused}. */
public record DriveCandidate(Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(DriveCandidate.class);

    /** What a new file system has, and what an interrupted creation of a drive leaves behind. */
    private static final Pattern HARMLESS =
            Pattern.compile("lost\\+found|\\.zfs|lock|probe|(superblock|spare|scrub)-\\d+");

    /** Such characters have a meaning in lists of drives. */
    private static final Pattern RESERVED = Pattern.compile("[,{}\\p{Cntrl}]|\\s$");

    private static final Path ROOT = Path.of("/");

    /** Suffices for a disk to spin up. */
    public static final Duration WAIT_FOR_OTHERS = Duration.ofSeconds(20);

    /** What is done in a folder before its superblock is read. */
    public interface Preparation {
        void run(Path folder) throws IOException;
    }

    /**
     * Reads all superblocks at once, because finding one means listing its folder, which takes seconds on a full
     * rotating disk. Once a drive is found, the other reads have a time limit, so a disk that hangs stops no start.
     */
    public static Map<Path, CompletableFuture<Optional<Superblock>>> readAll(
            List<Path> folders, Preparation preparation) {
        Map<Path, CompletableFuture<Optional<Superblock>>> reads = new LinkedHashMap<>();
        folders.forEach(folder -> reads.put(folder, new CompletableFuture<>()));
        Executor later = CompletableFuture.delayedExecutor(WAIT_FOR_OTHERS.toSeconds(), TimeUnit.SECONDS);
        // Until then there is no limit, because the silent disk may be the only one with the identity of the node.
        later.execute(() -> reads.forEach((folder, read) -> {
            if (!read.isDone()) {
                LOG.warn("Waiting for a disk that does not answer; check it and its mount: {}", folder);
            }
        }));
        Runnable giveUp = () -> reads.values()
                .forEach(read -> read.completeExceptionally(
                        new DriveRefused("the disk has not answered for " + WAIT_FOR_OTHERS.toSeconds() + " seconds")));
        reads.forEach((folder, read) -> Thread.ofPlatform()
                .daemon()
                .name("superblock-" + folder.getFileName())
                .start(() -> {
                    try {
                        preparation.run(folder);
                        Optional<Superblock> found = SuperblockStore.in(folder).read();
                        read.complete(found);
                        found.ifPresent(_ -> later.execute(giveUp));
                    } catch (IOException | RuntimeException | Error e) {
                        read.completeExceptionally(e);
                    }
                }));
        return reads;
    }

    /** Returns empty if the folder has no drive or cannot be read. The storage node reports the reason. */
    public Optional<Superblock> drive() {
        try {
            return SuperblockStore.in(folder).read();
        } catch (IOException | StorageFailure _) {
            return Optional.empty();
        }
    }

    /**
     * Requires a writable folder that is empty or has a drive, and that is none of the others under another name.
     *
     * @param others the other folders of the node
     * @return the drive in the folder
     */
    public Optional<Superblock> check(List<Path> others, Path dataFolder) {
        if (RESERVED.matcher(folder.toString()).find()) {
            throw refusal("has a comma, a brace or an invisible character in its name: mount the disk elsewhere");
        }
        try {
            requireWritable();
            if (dataFolder.startsWith(folder)) {
                throw refusal("contains the data folder: give a folder beside it");
            }
            Optional<Superblock> drive = SuperblockStore.in(folder).read();
            List<Path> present = others.stream().filter(Files::isDirectory).toList();
            for (Path other : present) {
                requireDistinct(other, drive);
            }
            if (drive.isEmpty()) {
                requireEmpty();
                requireOwnDisk(present, dataFolder);
            }
            return drive;
        } catch (IOException e) {
            throw refusal("cannot be read: " + FailureMessage.of(e));
        }
    }

    /** Refuses a drive that needs another version of Anvil. Only its superblock is read. */
    public void requireNoOtherFormat() {
        try {
            var _ = SuperblockStore.in(folder).read();
        } catch (FormatRefused e) {
            throw refusal("cannot be used, because " + e.message());
        } catch (IOException | DriveRefused _) {
            // A recovery expects dead and damaged drives, and reports them when it reads them.
        }
    }

    /** Returns empty if the folder is missing, or the platform does not tell. */
    public Optional<Disk> disk() {
        return SharedFileSystemDetector.disk(folder);
    }

    public void requireNode(String node) {
        drive().filter(found -> !found.node().toString().equals(node)).ifPresent(found -> {
            throw refusal("has a drive of another store or node (" + found.node()
                    + "): attach it there, or create a new file system on it if its data is no longer needed");
        });
    }

    void requireWritable() {
        if (!Files.isDirectory(folder)) {
            throw refusal("is not a folder: mount a disk there");
        }
        if (!Files.isWritable(folder)) {
            throw refusal("is not writable for the user of Anvil: give it to that user with chown");
        }
    }

    private void requireDistinct(Path other, Optional<Superblock> drive) throws IOException {
        if (Files.isSameFile(folder, other)) {
            throw refusal("is the same folder as " + other + ": give each disk once");
        }
        if (folder.toRealPath().startsWith(other.toRealPath())) {
            throw refusal("is inside the drive " + other + ": give each disk once");
        }
        if (drive.isPresent()
                && drive.map(Superblock::drive)
                        .equals(new DriveCandidate(other).drive().map(Superblock::drive))) {
            throw refusal("is a copy of the drive in " + other + ": unmount one of them");
        }
    }

    /** The files of a drive that has lost its superblock do not count; {@link SuperblockStore} protects its data. */
    public void requireEmpty() throws IOException {
        if (Files.exists(folder.resolve(KnownFolders.NAME))) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                folder, file -> !HARMLESS.matcher(file.getFileName().toString()).matches())) {
            if (files.iterator().hasNext()) {
                throw refusal("is not empty: give an empty disk or folder");
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** All drives may share one disk, as on a laptop. Among several disks, a shared one is a mistake. */
    private void requireOwnDisk(List<Path> others, Path dataFolder) throws IOException {
        Optional<Path> missing = MissingMountDetector.OF_THIS_MACHINE.missingMount(folder);
        if (missing.isPresent()) {
            throw refusal("lacks the disk that /etc/fstab lists for " + missing.get() + ": mount it");
        }
        if (others.stream().allMatch(this::sharesFileSystemWith)) {
            return;
        }
        boolean besideDisks = !SharedFileSystemDetector.isMountPoint(folder)
                && others.stream()
                        .anyMatch(other -> Objects.equals(other.getParent(), folder.getParent())
                                && SharedFileSystemDetector.isMountPoint(other));
        if (besideDisks
                || leadsToSystemDisk(Optional.of(dataFolder))
                || (sharesFileSystemWith(ROOT) && !folder.startsWith(dataFolder))) {
            throw refusal("has no disk of its own, unlike other drives: mount one there."
                    + " To use the system disk, give a folder in " + dataFolder);
        }
        others.stream().filter(this::sharesFileSystemWith).findFirst().ifPresent(other -> {
            throw refusal("is on the same disk as " + other + ": give each disk once");
        });
    }

    /** Through a link or the volume of a container, a mount point without its disk looks like a mounted disk. */
    boolean leadsToSystemDisk(Optional<Path> dataFolder) {
        return SharedFileSystemDetector.isMountPoint(folder)
                && (sharesFileSystemWith(ROOT)
                        || dataFolder.filter(this::sharesFileSystemWith).isPresent());
    }

    /** Returns whether the folder is on a file system that was mounted for it alone. */
    boolean hasOwnMount(List<Path> folders, Optional<Path> dataFolder) throws IOException {
        Path mountPoint = SharedFileSystemDetector.mountPointOf(folder.toRealPath());
        return !sharesFileSystemWith(ROOT)
                && dataFolder.filter(this::sharesFileSystemWith).isEmpty()
                && folders.stream().noneMatch(other -> !other.equals(folder) && other.startsWith(mountPoint));
    }

    boolean sharesFileSystemWith(Path other) {
        return SharedFileSystemDetector.device(folder).equals(SharedFileSystemDetector.device(other));
    }

    private DriveRefused refusal(String problem) {
        return new DriveRefused(folder + " " + problem);
    }
}
