package dev.anvil.postgres.drive;

import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.Disk;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Looks at the folder of a drive and keeps its record current. Each inspection has a thread of its own, and at most one
 * runs at a time, so a disk that hangs delays no other.
 */
final class DriveInspector {
    private static final Logger LOG = LoggerFactory.getLogger(DriveInspector.class);

    /**
     * @param unusedBytes the size of the copy, or of its remains, if no server uses it
     * @param record empty if the drive has none of its own node
     * @param standby the name of the complete copy on the drive
     */
    record Findings(
            Path realFolder,
            String driveId,
            String node,
            Disk disk,
            long freeBytes,
            long unusedBytes,
            Optional<RecoveryRecord> record,
            Optional<StandbyName> standby) {}

    /** Ends the server of a standby, if one runs. */
    interface Stop {
        void stop(PostgresFolder standby) throws IOException, InterruptedException;
    }

    private record FileSystem(Object device, Disk disk, FileStore store) {}

    private final Path folder;
    private final DriveAccess access;
    private final Stop orphans;
    private final DriveAccess.IdentityReader superblocks;
    private @Nullable Thread inspection;
    private long startNanos;
    private boolean deleting;
    private boolean inService = true;
    private @Nullable FileSystem fileSystem;
    private boolean orphanStopped;
    private boolean failureLogged;
    private volatile Optional<Findings> findings = Optional.empty();

    DriveInspector(Path folder, DriveAccess access, Stop orphans) {
        this.folder = folder;
        this.access = access;
        this.orphans = orphans;
        this.superblocks = access.identityOf(folder);
    }

    /** Returns the result of the last inspection. It is empty if that failed, or if the folder has no drive. */
    Optional<Findings> findings() {
        return inService ? findings : Optional.empty();
    }

    /** A folder that is out of service is not touched. */
    void setInService(boolean used) {
        inService = used;
        if (!used) {
            findings = Optional.empty();
        }
    }

    boolean hangsFor(Duration time) {
        return isBusy() && System.nanoTime() - startNanos > time.toNanos();
    }

    boolean isBusy() {
        return inspection != null && inspection.isAlive();
    }

    boolean isDeleting() {
        return deleting && isBusy();
    }

    /** Does nothing while the previous inspection runs. */
    void begin(Optional<RecoveryRecord> wanted, boolean unused, boolean deleteStandby) {
        if (inService && !isBusy()) {
            deleting = deleteStandby;
            startNanos = System.nanoTime();
            inspection = Thread.ofPlatform()
                    .daemon()
                    .name("inspect-" + folder.getFileName())
                    .start(() -> {
                        try {
                            findings = inspect(wanted, unused, deleteStandby);
                            failureLogged = false;
                        } catch (IOException | InterruptedException | RuntimeException e) {
                            findings = Optional.empty();
                            if (!failureLogged && wanted.isPresent()) {
                                failureLogged = true;
                                LOG.warn(
                                        "A drive cannot store what a recovery needs: {}: {}",
                                        folder,
                                        FailureMessage.of(e));
                            }
                        }
                    });
        }
    }

    /** @param limit counts from the beginning of the inspection */
    void await(Duration limit) throws InterruptedException {
        if (inspection != null) {
            boolean _ = inspection.join(limit.minusNanos(System.nanoTime() - startNanos));
        }
    }

    private Optional<Findings> inspect(Optional<RecoveryRecord> wanted, boolean unused, boolean deleteStandby)
            throws IOException, InterruptedException {
        Optional<DriveAccess.Identity> superblock = superblocks.read();
        if (superblock.isEmpty()) {
            return Optional.empty();
        }
        String node = superblock.get().node().toString();
        Path realFolder = folder.toRealPath();
        PostgresFolder standby = new PostgresFolder(realFolder.resolve(PostgresProcesses.STANDBY_FOLDER));
        requireNoLink(standby);
        Path file = realFolder.resolve(RecoveryRecord.FILE);
        Optional<RecoveryRecord> record =
                RecoveryRecord.read(file).filter(found -> found.node().equals(node));
        if (!orphanStopped && record.isPresent()) {
            // It would connect to the primary before the two have been compared.
            orphans.stop(standby);
        }
        orphanStopped = true;
        if (wanted.isPresent() && wanted.get().node().equals(node)) {
            if (record.isEmpty() || wanted.get().isNewerThan(record.get())) {
                wanted.get().write(file);
                record = wanted;
            } else if (!record.equals(wanted)) {
                throw new IOException("it has seen a later state of the catalogue; see docs/operations/recovery.md");
            }
            if (deleteStandby && Files.exists(standby.root())) {
                orphans.stop(standby);
                standby.deleteData();
                FileSystemUtils.deleteRecursively(standby.root());
                LOG.info("Deleted a copy of the catalogue that is no longer used: {}", standby.root());
            }
        }
        FileSystem mounted = fileSystem();
        return Optional.of(new Findings(
                realFolder,
                superblock.get().drive().toString(),
                node,
                mounted.disk(),
                mounted.store().getUsableSpace(),
                unused ? sizeOf(standby.root().toFile()) : 0,
                record,
                StandbyName.in(standby.data())));
    }

    /** Through a link, another server would be stopped and deleted, or a copy would count for the wrong disk. */
    static void requireNoLink(PostgresFolder standby) throws IOException {
        for (Path path : List.of(standby.root(), standby.data())) {
            if (Files.isSymbolicLink(path)) {
                throw new IOException(path + " is a symbolic link: delete it");
            }
        }
    }

    /** Files that disappear meanwhile count as empty. */
    private static long sizeOf(File file) {
        if (Files.isSymbolicLink(file.toPath())) {
            return 0;
        }
        File[] entries = file.listFiles();
        return entries == null
                ? file.length()
                : Stream.of(entries).mapToLong(DriveInspector::sizeOf).sum();
    }

    /** Reads the table of all mounts only if the folder is on another device than before. */
    private FileSystem fileSystem() throws IOException {
        Object device = Files.getAttribute(folder, "unix:dev");
        if (fileSystem == null || !fileSystem.device().equals(device)) {
            fileSystem = new FileSystem(device, access.diskOf(folder), Files.getFileStore(folder));
        }
        return fileSystem;
    }
}
