package dev.anvil.storage.drive;

import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.model.DriveList;
import dev.anvil.model.EphemeralMode;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.Superblock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Adds, releases, reopens and removes drives while the node runs. A change holds the lock of its folder only, and runs
 * on a platform thread, because a broken disk may hang. No change deletes data.
 */
@Component
public final class DriveChanges {
    private static final Logger LOG = LoggerFactory.getLogger(DriveChanges.class);
    private static final int MAX_REQUESTS = 8;

    /** Shorter than the deadline of the gateway, so that the operator learns the reason. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

    private final LocalDrives drives;
    private final DriveOpener opener;
    private final StorageSettings settings;
    private final MissingMountDetector mounts;
    private final Supplier<ClusterView> view;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);
    private final Map<Path, Object> locks = new ConcurrentHashMap<>();

    /** Two names of one disk must not pass their checks at the same time. */
    private final Object additions = new Object();

    /** The drives that an operator has released, until they have left their folders. */
    private final Map<Path, DriveId> released = new ConcurrentHashMap<>();

    /** Opening a drive again does not repair its shards. */
    private final Map<Path, List<ShardId>> corrupt = new ConcurrentHashMap<>();

    private interface Request<T> {
        T run() throws IOException;
    }

    DriveChanges(
            LocalDrives drives,
            DriveOpener opener,
            StorageSettings settings,
            MissingMountDetector mounts,
            Optional<Supplier<ClusterView>> view)
            throws IOException {
        this.drives = drives;
        this.opener = opener;
        this.settings = settings;
        this.mounts = mounts;
        this.view = view.orElse(() -> ClusterView.EMPTY);
        if (settings.listFile().filter(Files::exists).isPresent()) {
            // From now on the list has the id of this node.
            updateList(_ -> {});
        }
    }

    /**
     * Takes up an empty folder, or one with a drive of this node. Repeating it changes nothing.
     *
     * @param anyFolder whether the caller knows the cluster secret. Others can only choose among the disks that the
     * administrator of the machine has mounted, and learn nothing about other paths.
     */
    public LocalDrive add(Path folder, boolean anyFolder) {
        return execute(folder, () -> {
            if (drives.in(folder).isPresent()) {
                return takeUpAgain(folder);
            }
            synchronized (additions) {
                return addFolder(folder, checkNew(folder, List.of(), anyFolder));
            }
        });
    }

    /** Makes the checks of {@link #add} as if the earlier folders had been added, and estimates the new drive. */
    public DriveView preview(Path folder, List<Path> earlier, boolean anyFolder) {
        return execute(folder, () -> {
            Optional<LocalDrive> present = drives.in(folder);
            Optional<DriveId> id =
                    present.isPresent() ? checkAgain(present.get()) : checkNew(folder, earlier, anyFolder);
            List<Path> folders = Stream.concat(
                            Stream.of(folder), drives.open().stream().map(LocalDrive::folder))
                    .distinct()
                    .toList();
            List<Disk> disks = folders.stream()
                    .flatMap(any -> SharedFileSystemDetector.disk(any).stream())
                    .toList();
            int sharing = SharedFileSystemDetector.countDrives(folder, folders);
            FileStore store = Files.getFileStore(folder);
            long capacity = store.getTotalSpace() / sharing;
            long usable = Math.max(
                            0,
                            store.getUsableSpace() - settings.engine(capacity).reserveBytes())
                    / sharing;
            long diskId = SharedFileSystemDetector.disk(folder)
                    .map(disk -> SharedFileSystemDetector.diskId(disk, disks, drives.node()))
                    .orElse(DriveView.UNKNOWN_DISK);
            return new DriveView(
                    id.orElseGet(DriveId::create),
                    capacity,
                    0,
                    usable > 0,
                    true,
                    diskId,
                    new DriveView.Space(usable, 0),
                    DriveView.Details.NONE);
        });
    }

    /** Returns the drive that is in the folder already. */
    private Optional<DriveId> checkNew(Path folder, List<Path> earlier, boolean anyFolder) throws IOException {
        Path dataFolder = settings.dataFolder()
                .orElseThrow(() -> new DriveRefused("this storage service has only the folders of its settings: add "
                        + folder + " to ANVIL_STORAGE_DRIVES, and restart it"));
        if (!anyFolder && !mounts.hasDiskAt(folder)) {
            throw new DriveRefused("no local disk is mounted at " + folder + ": mount one there. For other folders, run"
                    + " `anvil admin drives add` on a node with --data DIR, or with ANVIL_CLUSTER_SECRET");
        }
        if (EphemeralMode.isEnabled()) {
            throw new DriveRefused("an ephemeral store has only its temporary drive: start Anvil without --ephemeral");
        }
        List<Path> planned = new ArrayList<>();
        for (Path other : earlier) {
            if (drives.in(other).isEmpty() && (anyFolder || mounts.hasDiskAt(other))) {
                planned.add(other);
            }
        }
        if (drives.all().size() + planned.size() >= DriveList.MAX_DRIVES) {
            throw new DriveRefused("a node has at most " + DriveList.MAX_DRIVES + " drives: add another node");
        }
        return check(folder, planned, dataFolder);
    }

    private Optional<DriveId> checkAgain(LocalDrive present) {
        if (!present.isBroken()) {
            return present.knownId();
        }
        Path folder = present.folder();
        Optional<DriveId> found = check(folder, List.of(), settings.dataFolder().orElse(Path.of("/")));
        if (present instanceof LocalDrive.Open && !opener.isUsable(folder) && !opener.hasNewDisk(folder)) {
            throw new DriveRefused("the failed drive in " + folder
                    + " is still read: release it with `anvil admin drives replace` first");
        }
        return found;
    }

    private LocalDrive takeUpAgain(Path folder) throws IOException {
        synchronized (lockOf(folder)) {
            LocalDrive present =
                    drives.in(folder).orElseThrow(() -> new DriveRefused(folder + " has just been removed"));
            if (!present.isBroken()) {
                return requireAccepted(present);
            }
            var _ = checkAgain(present);
            endRelease(folder);
            return requireAccepted(reopen(present));
        }
    }

    private LocalDrive addFolder(Path folder, Optional<DriveId> found) throws IOException {
        Optional<Path> former = found.flatMap(this::folderOf);
        // The list comes first: after a crash, the next start then opens the folder.
        updateList(folders -> folders.add(folder));
        former.ifPresent(moved -> close(moved, "the drive has moved to " + folder));
        LocalDrive added = opener.reopen(folder, drives.node(), idsOutside(folder));
        if (!(added instanceof LocalDrive.Refused)) {
            drives.put(added);
            if (former.isPresent()) {
                remove(former.get());
            }
            opener.saveKnownDrives(drives);
        } else {
            updateList(folders -> folders.remove(folder));
        }
        return requireAccepted(added);
    }

    private Optional<DriveId> check(Path folder, List<Path> planned, Path dataFolder) {
        DriveCandidate candidate = new DriveCandidate(folder);
        List<Path> working = drives.all().stream()
                .filter(drive -> !drive.hasFailed())
                .map(LocalDrive::folder)
                .toList();
        Optional<DriveId> found = candidate
                .check(Stream.concat(working.stream(), planned.stream()).toList(), dataFolder)
                .map(Superblock::drive);
        candidate.requireNode(drives.node().toString());
        if (found.filter(view.get()::isRemoved).isPresent()) {
            throw new DriveRefused(
                    folder + " has a drive that was removed: create a new file system on it to use it again");
        }
        return found;
    }

    private static LocalDrive requireAccepted(LocalDrive drive) {
        if (drive instanceof LocalDrive.Refused refused) {
            throw new DriveRefused(refused.problem());
        }
        return drive;
    }

    /** Closes the drive so that its disk can be unmounted. It returns when it is mounted or added again. */
    public LocalDrive release(DriveId id) {
        Path folder = folderOf(id).orElseThrow(() -> ServiceFailure.invalid("this node has no drive " + id));
        return execute(folder, () -> {
            synchronized (lockOf(folder)) {
                if (!folderOf(id).equals(Optional.of(folder))) {
                    throw new DriveRefused("the drive has just left " + folder);
                }
                released.put(folder, id);
                try {
                    updateList(_ -> {});
                } catch (IOException | UncheckedIOException e) {
                    released.remove(folder);
                    throw e;
                }
                close(folder, DriveList.BEING_REPLACED);
                return drives.in(folder).orElseThrow();
            }
        });
    }

    /**
     * Does what is due for a drive that is broken, was removed, or has finished loading.
     *
     * @param mayRetry whether the pause after the last attempt to open it is over
     * @return whether this was such an attempt
     */
    boolean maintain(LocalDrive drive, boolean mayRetry) throws IOException {
        Path folder = drive.folder();
        synchronized (lockOf(folder)) {
            if (!drives.all().contains(drive)) {
                return false;
            }
            if (isRemoved(drive)) {
                remove(folder);
                return false;
            }
            if (drive instanceof LocalDrive.Loading) {
                replace(drive, opener.await(drive, Duration.ZERO));
                opener.saveKnownDrives(drives);
                return true;
            }
            if (released.containsKey(folder)
                    && new DriveCandidate(folder)
                            .drive()
                            .filter(found -> found.drive().equals(released.get(folder)))
                            .isPresent()) {
                return false;
            }
            endRelease(folder);
            if (opener.hasNewDisk(folder) ? acceptsNewDisk(drive) : mayRetry && opener.isUsable(folder)) {
                var _ = reopen(drive);
                return true;
            }
            if (drive instanceof LocalDrive.Open open && open.drive().isDiskDead()) {
                close(
                        folder,
                        "released: "
                                + StorageNodeAnnouncementSource.problem(
                                        open.drive().status()));
            }
            return false;
        }
    }

    /** Shows the operator why a new disk is not taken up. */
    private boolean acceptsNewDisk(LocalDrive drive) {
        DriveCandidate candidate = new DriveCandidate(drive.folder());
        try {
            candidate.requireWritable();
            candidate.requireEmpty();
            opener.probe(drive.folder());
            return true;
        } catch (DriveRefused | IOException e) {
            close(drive.folder(), "released: another disk has taken its place");
            drives.put(new LocalDrive.Refused(drive.folder(), drive.knownId(), FailureMessage.of(e)));
            return false;
        }
    }

    /**
     * The drives of a node that was removed as a whole stay there, or move to another node. They look removed too,
     * until the view has the announcement of this process.
     */
    boolean isRemoved(LocalDrive drive) {
        ClusterView cluster = view.get();
        return drive.knownId().filter(cluster::isRemoved).isPresent()
                && cluster.nodes().stream()
                        .filter(node -> node.id().equals(drives.node()))
                        .anyMatch(node -> node.state() == NodeState.UP || node.state() == NodeState.DRAINING);
    }

    private void remove(Path folder) throws IOException {
        synchronized (lockOf(folder)) {
            released.remove(folder);
            updateList(folders -> folders.remove(folder));
            drives.remove(folder);
            corrupt.remove(folder);
            opener.release(folder);
            opener.saveKnownDrives(drives);
            LOG.info("Drive removed: {}", folder);
        }
    }

    private void endRelease(Path folder) throws IOException {
        if (released.remove(folder) != null) {
            updateList(_ -> {});
        }
    }

    private void close(Path folder, String reason) {
        synchronized (lockOf(folder)) {
            LocalDrive drive = drives.in(folder).orElse(null);
            if (drive != null && !(drive instanceof LocalDrive.Refused)) {
                replace(drive, new LocalDrive.Refused(folder, drive.knownId(), reason));
                opener.release(folder);
                LOG.warn("Drive released, so that its disk can be unmounted: {}: {}", folder, reason);
            }
        }
    }

    private LocalDrive reopen(LocalDrive drive) {
        Path folder = drive.folder();
        LocalDrive reopened = opener.reopen(folder, drives.node(), idsOutside(folder));
        replace(drive, reopened);
        opener.saveKnownDrives(drives);
        return reopened;
    }

    private void replace(LocalDrive drive, LocalDrive successor) {
        if (drive instanceof LocalDrive.Open before) {
            corrupt.put(drive.folder(), before.drive().corrupt(Integer.MAX_VALUE));
        }
        try {
            if (successor instanceof LocalDrive.Open now && corrupt.containsKey(now.folder())) {
                now.drive().quarantine(corrupt.get(now.folder()));
                corrupt.remove(now.folder());
            }
        } finally {
            // A drive whose index has just failed again must be listed too, so that it is reopened.
            drives.put(successor);
        }
    }

    private Set<DriveId> idsOutside(Path folder) {
        return drives.all().stream()
                .filter(other -> !other.folder().equals(folder) && !(other instanceof LocalDrive.Refused))
                .flatMap(other -> other.knownId().stream())
                .collect(Collectors.toSet());
    }

    private Optional<Path> folderOf(DriveId id) {
        return Optional.ofNullable(drives.known().get(id)).map(LocalDrive::folder);
    }

    private Object lockOf(Path folder) {
        return locks.computeIfAbsent(folder, _ -> new Object());
    }

    /** The next start reads the list, and the standbys of the catalogue follow it. */
    private synchronized void updateList(Consumer<Set<Path>> change) throws IOException {
        Optional<Path> file = settings.listFile();
        if (file.isPresent()) {
            DriveList before = DriveList.read(file.get()).orElseGet(() -> DriveList.of(settings.folders()));
            Set<Path> folders = new LinkedHashSet<>(before.folders());
            change.accept(folders);
            Set<Path> removed = new HashSet<>(before.removed());
            removed.addAll(before.folders());
            removed.removeAll(folders);
            new DriveList(drives.node().toString(), List.copyOf(folders), released.keySet(), removed).write(file.get());
        }
    }

    private <T> T execute(Path folder, Request<T> request) {
        if (!requests.tryAcquire()) {
            throw refusal(MAX_REQUESTS + " earlier changes of drives still wait for their disks");
        }
        FutureTask<T> task = new FutureTask<>(() -> {
            try {
                return request.run();
            } finally {
                requests.release();
            }
        });
        Thread.ofPlatform().daemon().name("drive-change").start(task);
        try {
            return task.get(REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof DriveRefused refused) {
                throw refusal(refused.message());
            }
            LOG.error("Cannot change a drive: {}", folder, e.getCause());
            throw refusal("cannot change " + folder + ": " + FailureMessage.of(e));
        } catch (TimeoutException _) {
            throw refusal(
                    "the disk of " + folder + " is slow or hangs. The change continues: see `anvil admin drives list`");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the node is stopping", e);
        }
    }

    private static ServiceFailure refusal(String message) {
        return new ServiceFailure(ServiceFailure.Kind.PRECONDITION, "DRIVE_REFUSED", message);
    }
}
