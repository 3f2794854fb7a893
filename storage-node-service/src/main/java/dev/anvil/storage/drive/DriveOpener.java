package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.NodeId;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.DriveSettings;
import dev.anvil.storage.engine.DriveStatus;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.SuperblockStore;
import dev.anvil.storage.engine.disk.DriveProbe;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Opens the configured folders as drives, initializes empty ones, and closes them all.
 *
 * <p>The main danger is the empty folder of a disk that is not mounted: a new drive there would fill the disk below.
 * Any disk may also be broken or hang, which must not keep the others from serving. {@link #openAll} therefore works in
 * steps:
 *
 * <ol>
 *   <li><b>Claim.</b> It locks each folder and reads its superblock. A missing folder is created only if no other
 *       folder has a drive.
 *   <li><b>Identify.</b> The first superblock gives the id of the node. {@link KnownFolders} tells which drive each
 *       folder had before, and so which missing drive an empty folder replaces.
 *   <li><b>Check.</b> An empty folder becomes a drive only if nothing suggests a missing mount. A second copy of a
 *       drive is refused, and so is the drive of another node, unless the settings allow its adoption.
 *   <li><b>Load.</b> Each drive loads on a thread of its own ({@link DriveLoad}). After {@link #LOAD_WAIT}, the start
 *       continues while the slower ones load in the background.
 * </ol>
 *
 * <p>Each folder ends as a {@link LocalDrive} that is open, loading or refused. The start fails only if all are
 * refused. Later, different folders may be {@linkplain #reopen reopened} at the same time, but the caller must not work
 * on one folder from two threads.
 */
@Component
final class DriveOpener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DriveOpener.class);

    /** Reads of shards use the same account. */
    private static final int MAX_PERCENT_FOR_DIRECT_IO = 75;

    /** Suffices for a full rotating disk, so that after a usual start the first objects get all of their shards. */
    private static final Duration LOAD_WAIT = Duration.ofSeconds(15);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final StorageSettings settings;
    private final MissingMountDetector mounts;
    private final IndexFolders indexes;
    private final InstantSource clock;
    private final RunBuffers runBuffers;
    private final SecureRandom random = new SecureRandom();

    /** The resources of each folder in the order in which they were opened: the lock file and then the drive. */
    private final Map<Path, List<AutoCloseable>> opened = new ConcurrentHashMap<>();

    /** One entry per file system, so that its drives share one reserve. */
    private final Map<Object, SharedFileSystemSpace> spaces = new ConcurrentHashMap<>();

    /** The folders that have buffers for direct writes. This includes those whose disk is mounted later. */
    private final Set<Path> writingDirectly;

    private volatile KnownFolders knownDrives = KnownFolders.NONE;

    private final Map<Path, FileSystemDriveDirectory> directories = new ConcurrentHashMap<>();

    private volatile List<Path> folders;

    private volatile boolean closed;

    DriveOpener(
            StorageSettings settings,
            MissingMountDetector mounts,
            MemoryAccount buffers,
            RunBuffers runBuffers,
            InstantSource clock) {
        this.runBuffers = runBuffers;
        this.writingDirectly = settings.directWrites() ? reserveBuffers(settings.folders(), buffers) : Set.of();
        buffers.whenIdle(() -> directories.values().forEach(FileSystemDriveDirectory::dropUnusedBuffers));
        this.mounts = mounts;
        this.indexes = IndexFolders.of(
                settings.indexes(),
                settings.dataFolder(),
                folder -> SharedFileSystemDetector.disk(folder)
                        .filter(Disk::isSsd)
                        .isPresent());
        this.folders = settings.folders();
        this.settings = settings;
        this.clock = clock;
    }

    /** A locked folder with its superblock, if it has one. */
    private record Claim(Path folder, Optional<Superblock> superblock) {
        boolean isOf(NodeId node) {
            return superblock.filter(block -> block.node().equals(node)).isPresent();
        }
    }

    synchronized LocalDrives openAll() {
        List<LocalDrive> drives = new ArrayList<>();
        List<Path> missingFolders = settings.folders().stream()
                .filter(folder -> settings.hasExplicitFolders() && Files.notExists(folder))
                .toList();
        List<Path> others = new ArrayList<>(settings.folders());
        others.removeAll(missingFolders);
        List<Claim> claims = claimAll(others, drives);
        if (claims.stream().anyMatch(claim -> claim.superblock().isPresent())) {
            missingFolders.forEach(folder -> drives.add(refused(folder, Optional.empty(), notMounted(folder))));
        } else {
            claims.addAll(claimAll(missingFolders, drives));
        }
        // The first drive with a superblock determines the id of the node. If there is none, this is a new node,
        // and the time in its id tells membership whether it can be the replacement of another.
        NodeId node = claims.stream()
                .flatMap(claim -> claim.superblock().stream())
                .map(Superblock::node)
                .findFirst()
                .orElseGet(() -> new NodeId(TimeOrderedUuid.create(clock.instant())));
        knownDrives = KnownFolders.readFrom(claims.stream()
                .filter(claim -> claim.isOf(node))
                .map(Claim::folder)
                .toList());
        Set<DriveId> ids = new HashSet<>();
        Map<Path, DriveId> replaced = replacedBy(claims);
        for (Claim claim : claims) {
            Optional<DriveId> missing = Optional.ofNullable(replaced.get(claim.folder()));
            drives.add(
                    missing.isPresent() && lacksItsDisk(claim.folder(), claims)
                            ? refused(
                                    claim.folder(),
                                    missing,
                                    new DriveRefused("no disk is mounted at " + claim.folder()
                                            + ", unlike at the other drives: mount a new disk for the missing drive"))
                            : open(claim, node, ids, missing));
        }
        long deadline = System.nanoTime() + LOAD_WAIT.toNanos();
        drives.replaceAll(drive -> await(drive, Duration.ofNanos(deadline - System.nanoTime())));
        requireOpenDrive(drives);
        LocalDrives all = new LocalDrives(
                node, drives.stream().map(drive -> withKnownId(drive, ids)).toList());
        saveKnownDrives(all);
        indexes.deleteUnused(all);
        return all;
    }

    /** After a move to other paths, only the other drives show that this folder is meant to be a mount point. */
    private boolean lacksItsDisk(Path folder, List<Claim> claims) {
        DriveCandidate candidate = new DriveCandidate(folder);
        if (candidate.leadsToSystemDisk(settings.dataFolder())) {
            return claims.stream()
                    .noneMatch(
                            claim -> claim.superblock().isPresent() && candidate.sharesFileSystemWith(claim.folder()));
        }
        return knownDrives.in(folder).isEmpty()
                && !SharedFileSystemDetector.isMountPoint(folder)
                && claims.stream()
                        .filter(claim -> claim.superblock().isPresent())
                        .map(Claim::folder)
                        .allMatch(SharedFileSystemDetector::isMountPoint);
    }

    private Map<Path, DriveId> replacedBy(List<Claim> claims) {
        Map<Path, DriveId> found = new HashMap<>();
        List<Path> empty = new ArrayList<>();
        for (Claim claim : claims) {
            claim.superblock()
                    .ifPresentOrElse(
                            block -> found.put(claim.folder(), block.drive()), () -> empty.add(claim.folder()));
        }
        return knownDrives.replacedBy(empty, found, settings.folders());
    }

    /**
     * Saves the ids of the drives for the next start, when some of them may be unreadable. Also divides the space
     * of shared file systems among the present drives.
     */
    synchronized void saveKnownDrives(LocalDrives drives) {
        List<Path> present = drives.folders();
        runBuffers.setDriveCount(present.size());
        for (Path folder : folders) {
            if (!present.contains(folder)) {
                knownDrives = knownDrives.without(folder);
            }
        }
        if (!Set.copyOf(present).equals(Set.copyOf(folders))) {
            folders = present;
            directories.forEach(
                    (folder, disk) -> disk.setDriveCount(SharedFileSystemDetector.countDrives(folder, present)));
        }
        knownDrives = knownDrives.update(drives.open(), clock.instant());
    }

    /** Returns whether a disk without a drive is mounted for this folder. */
    boolean hasNewDisk(Path folder) {
        try {
            return superblockIn(folder).isEmpty()
                    && knownDrives.missingMount(folder).isEmpty()
                    && new DriveCandidate(folder).hasOwnMount(folders, settings.dataFolder());
        } catch (StorageFailure | IOException _) {
            return false;
        }
    }

    /** Closes all files in the folder. */
    void release(Path folder) {
        directories.remove(folder);
        close(opened.remove(folder));
    }

    /**
     * A drive that cannot be opened keeps the id it had at the last start, unless another folder now holds that drive.
     */
    private LocalDrive withKnownId(LocalDrive drive, Set<DriveId> others) {
        return drive instanceof LocalDrive.Refused refused && refused.id().isEmpty()
                ? new LocalDrive.Refused(
                        refused.folder(),
                        knownDrives.in(refused.folder()).filter(id -> !others.contains(id)),
                        refused.problem())
                : drive;
    }

    /** Whether the folder contains a drive that can be read and written. */
    boolean isUsable(Path folder) {
        try {
            if (superblockIn(folder).isEmpty()) {
                return false;
            }
            probe(folder);
            return true;
        } catch (StorageFailure | IOException _) {
            return false;
        }
    }

    void probe(Path folder) throws IOException {
        DriveProbe.run(diskIn(folder));
    }

    /** Closes the drive of this folder, if it is open, and opens it again. Other folders may be opened meanwhile. */
    LocalDrive reopen(Path folder, NodeId node, Set<DriveId> others) {
        release(folder);
        Set<DriveId> ids = new HashSet<>(others);
        try {
            lock(folder);
            Claim claim = new Claim(folder, superblockIn(folder));
            return withKnownId(await(open(claim, node, ids, knownDrives.in(folder)), LOAD_WAIT), ids);
        } catch (StorageFailure | IOException e) {
            return withKnownId(refused(folder, Optional.empty(), e), ids);
        }
    }

    /** Closes each drive on a thread of its own. A drive that hangs is left as a crash would leave it. */
    @Override
    public void close() {
        closed = true;
        Map<Path, Thread> closing = new HashMap<>();
        for (Path folder : opened.keySet()) {
            closing.put(
                    folder,
                    Thread.ofPlatform()
                            .daemon()
                            .name("close-" + folder.getFileName())
                            .start(() -> close(opened.remove(folder))));
        }
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Map.Entry<Path, Thread> drive : closing.entrySet()) {
                if (!drive.getValue().join(Duration.ofNanos(deadline - System.nanoTime()))) {
                    LOG.error("Cannot close a drive that hangs; durable data is not affected: {}", drive.getKey());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void close(@Nullable List<AutoCloseable> resources) {
        if (resources == null) {
            return;
        }
        // The drive before its lock file.
        for (AutoCloseable resource : resources.reversed()) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.error("Cannot close a drive; durable data is not affected", e);
            }
        }
    }

    private void registerForClose(Path folder, AutoCloseable resource) {
        opened.computeIfAbsent(folder, _ -> new ArrayList<>()).add(resource);
        if (closed) {
            close(opened.remove(folder));
        }
    }

    private static void requireOpenDrive(List<LocalDrive> drives) {
        List<String> problems = new ArrayList<>();
        for (LocalDrive drive : drives) {
            switch (drive) {
                case LocalDrive.Open _, LocalDrive.Loading _ -> {
                    return;
                }
                case LocalDrive.Refused refused -> problems.add(refused.problem());
            }
        }
        throw new InvalidSettingException(
                "ANVIL_STORAGE_DRIVES",
                drives.stream().map(drive -> drive.folder().toString()).collect(Collectors.joining(",", "'", "'")),
                "no drive can be opened; " + String.join("; ", problems));
    }

    private List<Claim> claimAll(List<Path> wanted, List<LocalDrive> refused) {
        List<Claim> claims = new ArrayList<>();
        DriveCandidate.readAll(wanted, this::lock).forEach((folder, read) -> {
            try {
                claims.add(new Claim(folder, read.join()));
            } catch (CompletionException e) {
                refused.add(refused(folder, Optional.empty(), Objects.requireNonNull(e.getCause())));
            }
        });
        return claims;
    }

    /**
     * If a disk is not mounted, creating its folder would start an empty drive on the disk below. Missing folders are
     * therefore created only if the node has no drive yet.
     */
    private static DriveRefused notMounted(Path folder) {
        return new DriveRefused("the folder " + folder
                + " does not exist, but this node has other drives already: mount its disk, or create the folder"
                + " for a new, empty drive");
    }

    private void lock(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            requireMounted(folder);
        }
        FileSystemDriveDirectory.createFolder(folder);
        registerForClose(folder, DriveLock.take(folder));
    }

    private void requireMounted(Path folder) throws IOException {
        Optional<Path> missing = mounts.missingMount(folder);
        if (missing.isPresent()) {
            throw new DriveRefused("no disk is mounted at " + missing.get() + ", although " + mounts.expected()
                    + " lists one: mount it, or remove the entry to create a drive on the disk below");
        }
    }

    private Optional<Superblock> superblockIn(Path folder) throws IOException {
        return new SuperblockStore(diskIn(folder)).read();
    }

    private FileSystemDriveDirectory diskIn(Path folder) {
        SharedFileSystemSpace space = SharedFileSystemDetector.device(folder)
                .map(device -> spaces.computeIfAbsent(device, _ -> new SharedFileSystemSpace(clock.instant())))
                .orElseGet(SharedFileSystemSpace::new);
        return new FileSystemDriveDirectory(
                folder,
                writingDirectly.contains(folder)
                        ? DirectIo.READS_AND_WRITES
                        : settings.directWrites() ? DirectIo.READS : DirectIo.NONE,
                SharedFileSystemDetector.countDrives(folder, folders),
                space);
    }

    /** Returns the folders for which the account has buffers for direct writes. */
    private static Set<Path> reserveBuffers(List<Path> folders, MemoryAccount account) {
        long available = account.maxBytes() * MAX_PERCENT_FOR_DIRECT_IO / 100;
        long forReads = Math.min(available, folders.size() * FileSystemDriveDirectory.DIRECT_READ_BYTES);
        int count =
                (int) Math.min(folders.size(), (available - forReads) / FileSystemDriveDirectory.DIRECT_WRITE_BYTES);
        if (!account.tryReserve(forReads + count * FileSystemDriveDirectory.DIRECT_WRITE_BYTES)) {
            throw new IllegalStateException(
                    "the account " + account.name() + " was used before the drives were opened");
        }
        if (count < folders.size()) {
            LOG.info(
                    "Some drives write through the page cache; raise -XX:MaxDirectMemorySize to change this: {} of {}",
                    folders.size() - count,
                    folders.size());
        }
        return Set.copyOf(folders.subList(0, count));
    }

    private LocalDrive open(Claim claim, NodeId node, Set<DriveId> ids, Optional<DriveId> replacedIfEmpty) {
        Path folder = claim.folder();
        Optional<DriveId> knownId = claim.isOf(node)
                ? claim.superblock().map(Superblock::drive).filter(id -> !ids.contains(id))
                : Optional.empty();
        try {
            FileSystemDriveDirectory directory = diskIn(folder);
            if (claim.superblock().isEmpty()) {
                requireFolderForNewDrive(folder, replacedIfEmpty.isPresent());
            }
            Superblock superblock = superblockFor(claim, directory, node);
            if (!ids.add(superblock.drive())) {
                throw new DriveRefused("drive " + superblock.drive() + " in " + folder
                        + " is a copy of another open drive: remove one of them");
            }
            String device = Files.getFileStore(folder).name();
            Optional<Disk> disk = SharedFileSystemDetector.disk(folder);
            if (disk.filter(known -> mayRotate(known, directory.driveCount())).isPresent()) {
                directory.setRotating(runBuffers);
            }
            Optional<DriveId> replaced = claim.superblock().isEmpty() ? replacedIfEmpty : Optional.empty();
            DriveSettings engine = settings.engine(directory.totalBytes());
            DriveLoad load = DriveLoad.start(String.valueOf(folder.getFileName()), clock, progress -> {
                Optional<Path> onSsd = indexes.prepare(
                        folder, superblock, disk.filter(Disk::rotating).isPresent());
                onSsd.ifPresent(directory::setIndexes);
                Drive drive = Drive.open(directory, superblock, engine, settings.scrubEvery(), progress, clock, random);
                if (onSsd.isEmpty()) {
                    indexes.warningIfUnused().ifPresent(drive::addWarning);
                }
                return new LocalDrive.Open(folder, drive, disk, device, replaced);
            });
            registerForClose(folder, load);
            directories.put(folder, directory);
            return new LocalDrive.Loading(folder, superblock.drive(), superblock.catalogue(), load);
        } catch (IOException | RuntimeException e) {
            return refused(folder, knownId, e);
        }
    }

    /**
     * Virtual disks claim to rotate whatever is below them, and pools and network file systems do not tell. They are
     * assumed to rotate unless they hold several drives, as in a trial.
     */
    static boolean mayRotate(Disk disk, int drives) {
        return drives == 1 ? !disk.isSsd() : disk.rotating() && disk.name().startsWith("sd");
    }

    /** Returns what has become of a loading drive after at most this time. */
    LocalDrive await(LocalDrive drive, Duration limit) {
        if (!(drive instanceof LocalDrive.Loading(Path folder, DriveId id, Optional<UUID> _, DriveLoad load))) {
            return drive;
        }
        try {
            Optional<LocalDrive.Open> open = load.await(limit);
            if (open.isEmpty()) {
                LOG.warn("Drive continues to load in the background: {} in {}: {}", id, folder, load.describe());
                return drive;
            }
            open.get().drive().rebuildReason().ifPresent(reason -> LOG.warn("Index rebuilt: {}: {}", folder, reason));
            open.get().drive().damageAtStart().forEach(damage -> LOG.warn("Damaged segment: {}: {}", folder, damage));
            DriveStatus status = open.get().drive().status();
            status.warnings().forEach(warning -> LOG.warn("Drive warning: {} in {}: {}", id, folder, warning));
            LOG.info("Drive opened: {} in {}, {} shards", id, folder, status.shards());
            return open.get();
        } catch (CompletionException e) {
            return refused(folder, Optional.of(id), Objects.requireNonNull(e.getCause()));
        }
    }

    /** A missing disk is reported first, because its drive may have left a file in the bare mount point. */
    private void requireFolderForNewDrive(Path folder, boolean replacesAnother) throws IOException {
        Optional<Path> missing = knownDrives.missingMount(folder);
        if (missing.isPresent()) {
            throw new DriveRefused("no disk is mounted at " + missing.get() + ", but the last drive in " + folder
                    + " was on such a disk: mount it, or a new disk");
        }
        requireMounted(folder);
        if (replacesAnother) {
            new DriveCandidate(folder).requireEmpty();
        }
    }

    private Superblock superblockFor(Claim claim, FileSystemDriveDirectory directory, NodeId node) throws IOException {
        Superblock superblock = claim.superblock().orElseGet(() -> Superblock.create(node));
        boolean moved = !superblock.node().equals(node);
        if (moved && !settings.adoptDrives()) {
            throw new DriveRefused("drive " + superblock.drive() + " in " + claim.folder() + " belongs to node "
                    + superblock.node() + ", but this is node " + node
                    + ": attach it to its node, or set ANVIL_STORAGE_ADOPT_DRIVES=true once to use it here");
        }
        if (moved || claim.superblock().isEmpty()) {
            Superblock updated = superblock.withNode(node);
            new SuperblockStore(directory).write(updated);
            return updated;
        }
        return superblock;
    }

    private LocalDrive refused(Path folder, Optional<DriveId> id, Throwable cause) {
        release(folder);
        String problem = cause instanceof StorageFailure failure ? failure.message() : FailureMessage.of(cause);
        if (cause instanceof AccessDeniedException && !SharedFileSystemDetector.isMountPoint(folder)) {
            // A bare mount point usually belongs to root.
            problem += "; if a disk belongs at " + folder + ", it is not mounted";
        }
        LOG.error("Drive rejected: {}: {}", folder, problem, cause instanceof StorageFailure ? null : cause);
        return new LocalDrive.Refused(folder, id, problem);
    }
}
