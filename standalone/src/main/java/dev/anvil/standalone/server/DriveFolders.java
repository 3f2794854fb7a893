package dev.anvil.standalone.server;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.storage.drive.DriveCandidate;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.SuperblockStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folders of the drives, at which disks may be mounted. */
public final class DriveFolders {
    /** Suffices for a disk to spin up. */
    private static final Duration DISK_TIMEOUT = Duration.ofSeconds(30);

    private final DataFolder folder;
    private final List<Path> drives;
    private final Duration timeout;

    public DriveFolders(DataFolder folder, List<Path> drives) {
        this(folder, drives, DISK_TIMEOUT);
    }

    DriveFolders(DataFolder folder, List<Path> drives, Duration timeout) {
        this.folder = folder;
        this.drives = drives;
        this.timeout = timeout;
    }

    /**
     * Refuses to start if the disks are not mounted yet. New drives would be created below the mount points, and their
     * objects would disappear with the mount.
     */
    void requireMounted() {
        requireMounted(DriveFolders::isEmpty);
    }

    void requireMounted(Predicate<Path> isEmpty) {
        if (!Files.exists(folder.drivesUsed()) || findAny(isEmpty.negate()).isPresent()) {
            return;
        }
        // Not an invalid setting, after which systemd would not try again: the disks may be mounted in a moment.
        throw new CommandFailure(
                "all drives in " + place() + " are empty, but an earlier start used them: mount the disks, or"
                        + " delete " + folder.drivesUsed() + " to start with new drives");
    }

    /** Returns the first drive that is found to match, without waiting for the others. */
    private Optional<Path> findAny(Predicate<Path> condition) {
        return find(condition, 1).stream().findAny();
    }

    /** Examines each drive on a thread of its own, because a mount that hangs blocks its thread for good. */
    private List<Path> find(Predicate<Path> condition, int limit) {
        CompletionService<Boolean> checks =
                new ExecutorCompletionService<>(Thread.ofPlatform().daemon()::start);
        Map<Future<Boolean>, Path> pending = new LinkedHashMap<>();
        drives.forEach(drive -> pending.put(checks.submit(() -> condition.test(drive)), drive));
        long deadline = System.nanoTime() + timeout.toNanos();
        List<Path> found = new ArrayList<>();
        while (!pending.isEmpty() && found.size() < limit) {
            Future<Boolean> check = next(checks, deadline);
            if (check == null) {
                throw new CommandFailure("there is no answer from " + list(pending.values()) + " after "
                        + timeout.toSeconds() + " s, so Anvil cannot tell whether the drives are in use: check the disk"
                        + " or its mount, and whether all other disks are mounted");
            }
            Path drive = pending.remove(check);
            if (check.state() == Future.State.FAILED && check.exceptionNow() instanceof RuntimeException failure) {
                throw failure;
            }
            if (check.resultNow()) {
                found.add(drive);
            }
        }
        return found;
    }

    private static @Nullable Future<Boolean> next(CompletionService<Boolean> checks, long deadlineNanos) {
        try {
            return checks.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("the check of the drives was interrupted", e);
        }
    }

    private static String list(Collection<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(","));
    }

    private boolean areInDataFolder() {
        return drives.stream().allMatch(drive -> drive.startsWith(folder.drives()));
    }

    private String place() {
        return areInDataFolder() ? folder.drives().toString() : list(drives);
    }

    /** A node that joins would otherwise take the identity of the one that has used these disks. */
    public void requireNew() {
        Optional<Path> used = findAny(drive -> new DriveCandidate(drive).drive().isPresent());
        if (used.isPresent()) {
            throw new CommandFailure(used.get()
                    + " has a drive of another store or node: give empty disks, or bring that node back with `"
                    + InvokedCommandName.asTyped() + " recover`");
        }
    }

    private static boolean isEmpty(Path drive) {
        if (!Files.isDirectory(drive)) {
            return true;
        }
        try (Stream<Path> files = Files.list(drive)) {
            // A start without the disk leaves the lock file of the drive below the mount point.
            return files.allMatch(file -> file.endsWith("lock"));
        } catch (IOException | UncheckedIOException _) {
            // A disk is mounted, but broken. The storage node reports it and uses the others.
            return false;
        }
    }

    /** Refuses a new catalogue for drives that belong to one. The store would look empty, although its data exists. */
    void requireUnused() {
        List<Path> used = find(DriveFolders::belongsToACatalogue, drives.size());
        if (!used.isEmpty()) {
            throw new CommandFailure("""
                    the catalogue in %s is missing, but %d of the drives in %s belong to it. \
                    Their objects cannot be read without it, so Anvil does not start with an empty one.
                      - If the catalogue is on another disk, mount that disk.
                      - If it is on another server, set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL.
                      - If it is lost, `%s recover --data %s` rebuilds it from its copies on the drives.
                        Drives that were on the same disk as the catalogue have no copies: see docs/operations/backup.md.
                      - For a new, empty store, give another folder with --data DIR.
                    Keep the drives: erasing them destroys the content of all objects for good\
                    """.formatted(
                            folder.postgres(),
                            used.size(),
                            place(),
                            InvokedCommandName.asTyped(),
                            folder + (areInDataFolder() ? "" : " " + place())));
        }
    }

    /** An interrupted first start leaves drives that belong to no catalogue yet. */
    private static boolean belongsToACatalogue(Path drive) {
        if (isEmpty(drive)) {
            return false;
        }
        try {
            return SuperblockStore.in(drive)
                    .read()
                    .flatMap(Superblock::catalogue)
                    .isPresent();
        } catch (IOException | DriveRefused e) {
            throw new CommandFailure(
                    "Anvil creates a catalogue only if all drives are unused, but it cannot read " + drive + ": "
                            + FailureMessage.inFull(e),
                    e);
        }
    }

    /** Creates the missing drives in the data folder, and reports them unless the store is new. */
    public void create(Consumer<String> notices) throws IOException {
        for (Path drive : drives) {
            // A link to a disk that is not mounted has no target. The storage node reports it and uses the others.
            if (drive.startsWith(folder.drives()) && Files.notExists(drive, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(drive);
                if (Files.exists(folder.drivesUsed())) {
                    notices.accept(drive + " did not exist, and is now an empty drive. If it had data, `anvil status`"
                            + " shows whether the other drives can rebuild it");
                }
            }
        }
    }

    void markAsUsed() throws IOException {
        if (folder.usedDriveCount() != drives.size()) {
            DurableFile.write(folder.drivesUsed(), drives.size() + "\n");
        }
    }
}
