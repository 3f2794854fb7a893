package dev.anvil.postgres.drive;

import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.Disk;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.StandbyHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which drives have standbys, and starts and replaces these. Not thread-safe. */
final class StandbyDrives {
    /** At a start, the disks may have to spin up. */
    static final Duration FIRST_INSPECTION_TIMEOUT = Duration.ofSeconds(30);

    /** A new copy needs this much besides its tables: its log, and the space that shards leave free. */
    private static final long HEADROOM_BYTES = 256L << 20;

    /** Measuring the databases reads the size of each file. */
    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(10);

    /** A drive that answers and belongs to this node. */
    record Usable(StandbyDrive drive, DriveInspector.Findings findings) {
        Disk disk() {
            return findings.disk();
        }
    }

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final PostgresTools primaryTools;
    private final Disk primaryDisk;
    private final Map<Path, StandbyDrive> byFolder = new LinkedHashMap<>();
    private final Collection<StandbyDrive> drives = byFolder.values();
    private List<Usable> usable = List.of();
    private long databaseBytes;
    private Duration nextSizeCheck = Duration.ZERO;

    StandbyDrives(DatabaseOptions options, DatabaseSecrets secrets, PostgresTools primaryTools) throws IOException {
        this.options = options;
        this.secrets = secrets;
        this.primaryTools = primaryTools;
        PostgresFolder primary = primaryTools.folder();
        this.primaryDisk = options.driveAccess().diskOf(Files.exists(primary.data()) ? primary.data() : primary.root());
    }

    /** A drive that has left the list is treated like one that has failed, so its standby moves to another. */
    private void followList() {
        List<Path> folders = options.currentDrives();
        for (Path folder : folders) {
            byFolder.computeIfAbsent(
                    folder, _ -> new StandbyDrive(new DriveInspector(folder, options.driveAccess(), this::stopOrphan)));
        }
        byFolder.forEach((folder, drive) -> drive.inspector().setInService(folders.contains(folder)));
    }

    private void stopOrphan(PostgresFolder standby) throws IOException, InterruptedException {
        var _ = toolsFor(Objects.requireNonNull(standby.root().getParent())).stop();
    }

    private PostgresTools toolsFor(Path drive) {
        PostgresFolder folder = new PostgresFolder(
                drive.resolve(PostgresProcesses.STANDBY_FOLDER),
                options.folder().standbyLog());
        return primaryTools.forStandby(folder, secrets.postgresPassword());
    }

    Disk primaryDisk() {
        return primaryDisk;
    }

    /**
     * Gives all drives the record, and reads their state. A slower drive than the limit keeps its previous state.
     *
     * @param deleteUnused whether copies without a server are deleted
     */
    void inspect(Optional<RecoveryRecord> record, boolean deleteUnused, Duration limit) throws InterruptedException {
        followList();
        drives.forEach(drive -> drive.inspector()
                .begin(record, drive.isFree(), deleteUnused && drive.isFree() && !isRestartable(drive)));
        List<Usable> answering = new ArrayList<>();
        for (StandbyDrive drive : drives) {
            drive.inspector().await(limit);
            drive.inspector()
                    .findings()
                    .filter(found -> !drive.inspector()
                            .hangsFor(found.disk().rotating() ? StandbyHealth.SPIN_UP : StandbyHealth.QUORUM_TIMEOUT))
                    .ifPresent(found -> answering.add(new Usable(drive, found)));
        }
        // Like the storage node, a node without a record is that of its first drive.
        List<String> nodes =
                answering.stream().map(drive -> drive.findings().node()).toList();
        Optional<String> node = record.map(RecoveryRecord::node)
                .filter(nodes::contains)
                .or(() -> nodes.stream().findFirst());
        usable = answering.stream()
                .filter(drive -> node.equals(Optional.of(drive.findings().node())))
                .toList();
    }

    /** Returns whether the standby of the drive has just ended, and has not been replaced. */
    private boolean isRestartable(StandbyDrive drive) {
        return drive.last().isPresent() && !drive.isGivenUp() && active().size() < wantedStandbys();
    }

    Optional<String> node() {
        return usable.stream().map(drive -> drive.findings().node()).findFirst();
    }

    Optional<RecoveryRecord> newestRecord() {
        return usable.stream()
                .flatMap(drive -> drive.findings().record().stream())
                .max(RecoveryRecord.OLDEST_FIRST);
    }

    boolean haveCopies() {
        return usable.stream().anyMatch(drive -> drive.findings().standby().isPresent());
    }

    Set<String> ids() {
        return usable.stream().map(drive -> drive.findings().driveId()).collect(Collectors.toSet());
    }

    /** Returns the ids of the drives that have this record. */
    Set<String> having(RecoveryRecord record) {
        return usable.stream()
                .filter(drive -> drive.findings().record().equals(Optional.of(record)))
                .map(drive -> drive.findings().driveId())
                .collect(Collectors.toSet());
    }

    boolean allHave(RecoveryRecord record) {
        return usable.stream()
                .filter(drive -> drive.findings().node().equals(record.node()))
                .allMatch(drive -> drive.findings().record().equals(Optional.of(record)));
    }

    /** Returns whether an inspection is under way that is likely to end soon. */
    boolean areBusy() {
        return drives.stream()
                .map(StandbyDrive::inspector)
                .anyMatch(drive -> drive.isBusy() && !drive.hangsFor(StandbyHealth.QUORUM_TIMEOUT));
    }

    private Stream<Usable> onOtherDisks() {
        return usable.stream().filter(drive -> !drive.disk().overlaps(primaryDisk));
    }

    /** Volumes that share a device count as one disk. */
    private Collection<List<String>> driveIdsByDisk() {
        List<Disk> disks = onOtherDisks().map(Usable::disk).toList();
        return onOtherDisks()
                .collect(Collectors.groupingBy(
                        drive -> drive.disk().mergedWith(disks),
                        Collectors.mapping(drive -> drive.findings().driveId(), Collectors.toList())))
                .values();
    }

    int wantedStandbys() {
        return Math.min(Quorum.MAX_STANDBYS, driveIdsByDisk().size());
    }

    Witnesses witnessesFor(Quorum quorum) {
        if (quorum.confirmations() == 0) {
            // A record that promises nothing does no harm when it is outdated.
            return Witnesses.NONE;
        }
        return Witnesses.onDisks(
                driveIdsByDisk(), options.inNetwork() || onOtherDisks().count() < usable.size());
    }

    List<StandbyDrive.Copy> active() {
        return drives.stream().flatMap(drive -> drive.active().stream()).toList();
    }

    /** Returns the last standby of each drive, also those that have ended. */
    List<StandbyDrive.Copy> all() {
        return drives.stream().flatMap(drive -> drive.last().stream()).toList();
    }

    /** Returns the standbys that run, and those that will be started again when their thread has ended. */
    List<StandbyDrive.Copy> expected() {
        return drives.stream()
                .filter(drive ->
                        !drive.isGivenUp() && drive.inspector().findings().isPresent())
                .flatMap(drive -> drive.last().stream())
                .toList();
    }

    /** Returns whether the log of a standby is about to grow into the reserve of its drive. */
    boolean needSmallLog() {
        return usable.stream()
                .anyMatch(candidate -> candidate.drive().active().isPresent()
                        && candidate.findings().freeBytes() < 2 * HEADROOM_BYTES);
    }

    /** Returns the names of the standbys whose disks are nearly full. */
    Set<String> lowOnSpace() {
        return drives.stream()
                .filter(StandbyDrive::isLowOnSpace)
                .flatMap(drive -> drive.last().stream())
                .map(StandbyDrive.Copy::name)
                .collect(Collectors.toSet());
    }

    /**
     * Starts standbys until there are enough: first existing copies, then new ones on the fastest and emptiest disks.
     *
     * @param startPosition the end of the primary's log at its start, beyond which no older copy can reach
     */
    void maintain(
            RecoveryRecord record, ControlSession session, LocalServer primary, long startPosition, Duration now) {
        Set<String> slots = session.slots();
        // A drive that becomes free after its check must wait for the next one, which may give up its standby.
        List<Usable> free = onOtherDisks()
                .filter(drive ->
                        drive.drive().isFree() && drive.findings().node().equals(record.node()))
                .sorted(Comparator.comparing((Usable drive) -> drive.disk().rotating())
                        .thenComparingLong(drive -> -drive.findings().freeBytes()))
                .toList();
        drives.forEach(drive -> drive.check(slots, now));
        for (Usable candidate : free) {
            Optional<StandbyName> copy = candidate
                    .findings()
                    .standby()
                    .filter(name -> name.generation() == record.generation() && slots.contains(name.toString()));
            if (copy.isPresent() && !candidate.drive().isGivenUp() && needsStandbyOn(candidate)) {
                long maxPosition = candidate.drive().last().isPresent() ? session.flushed() : startPosition;
                start(candidate, copy.get(), new DriveServer.Origin.Existing(maxPosition), session, primary, now);
            }
        }
        for (Usable candidate : free) {
            if (needsStandbyOn(candidate)
                    && candidate.drive().isFree()
                    && !candidate.drive().isPaused(now)
                    && candidate.findings().freeBytes() > neededBytes(session, now)) {
                start(
                        candidate,
                        createSlot(record, session),
                        new DriveServer.Origin.NewCopy(false),
                        session,
                        primary,
                        now);
            }
        }
        if (active().stream().filter(standby -> standby.health().isCaughtUp()).count() > Quorum.MAX_STANDBYS) {
            usable.stream()
                    .filter(candidate -> candidate.drive().active().isPresent())
                    .min(Comparator.comparing(
                                    (Usable candidate) -> !candidate.drive().isLowOnSpace())
                            .thenComparing(candidate -> !candidate.disk().rotating())
                            .thenComparingLong(candidate -> candidate.findings().freeBytes()))
                    .ifPresent(candidate -> candidate.drive().giveUp("a faster or emptier drive has taken over", now));
        }
    }

    /**
     * Unused copies stay until a current one exists. If they leave no room for that, one of them must give way. The
     * others stay until its successor is complete.
     */
    void replaceUnusedCopy(RecoveryRecord record, ControlSession session, LocalServer primary, Duration now) {
        // After a failure, the same drive is tried again, instead of giving up the next copy too.
        if (onOtherDisks().map(Usable::drive).anyMatch(drive -> !drive.isFree() || drive.isPaused(now))) {
            return;
        }
        onOtherDisks()
                .filter(candidate -> candidate.findings().node().equals(record.node())
                        && candidate.findings().freeBytes()
                                        + candidate.findings().unusedBytes()
                                > neededBytes(session, now))
                .findFirst()
                .ifPresent(candidate -> start(
                        candidate,
                        createSlot(record, session),
                        new DriveServer.Origin.NewCopy(true),
                        session,
                        primary,
                        now));
    }

    private static StandbyName createSlot(RecoveryRecord record, ControlSession session) {
        StandbyName name = StandbyName.create(record.generation());
        session.createSlot(name.toString());
        return name;
    }

    /** A standby that is low on space, or rotates while an SSD is free, continues until another has taken over. */
    private boolean needsStandbyOn(Usable candidate) {
        List<StandbyDrive.Copy> active = active();
        Set<String> lowOnSpace = lowOnSpace();
        return active.size() <= Quorum.MAX_STANDBYS
                && active.stream()
                                .filter(standby -> !lowOnSpace.contains(standby.name()))
                                .filter(standby -> !(standby.drive().disk().rotating()
                                        && candidate.disk().isSsd()))
                                .count()
                        < Quorum.MAX_STANDBYS
                && active.stream().noneMatch(standby -> standby.drive().disk().overlaps(candidate.disk()));
    }

    private long neededBytes(ControlSession session, Duration now) {
        if (now.compareTo(nextSizeCheck) >= 0) {
            databaseBytes = session.databaseBytes();
            nextSizeCheck = now.plus(SIZE_INTERVAL);
        }
        return databaseBytes + HEADROOM_BYTES;
    }

    private void start(
            Usable candidate,
            StandbyName name,
            DriveServer.Origin origin,
            ControlSession session,
            LocalServer primary,
            Duration now) {
        PostgresTools tools = toolsFor(candidate.findings().realFolder());
        candidate
                .drive()
                .use(
                        new DriveServer(
                                name, tools, primaryTools.folder(), primary, session.inheritedSettings(), origin),
                        candidate.findings(),
                        now);
    }

    void stop() throws InterruptedException {
        all().forEach(standby -> standby.server().stop());
        for (StandbyDrive.Copy standby : all()) {
            standby.server().awaitStop();
        }
        for (StandbyDrive drive : drives) {
            drive.inspector().await(StandbyHealth.QUORUM_TIMEOUT);
        }
    }
}
