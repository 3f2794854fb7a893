package dev.anvil.postgres.drive;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.NodeId;
import dev.anvil.nativecode.Sandbox;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.server.BaseBackup;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresBinaries;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Rebuilds a data folder from the drives. Each standby is copied to the data folder, replayed and verified there, and
 * the newest one is kept. The drives are only read, so a recovery can be interrupted and repeated.
 *
 * <p>The files of a database can contain code, and those on a drive may be forged. Their server therefore runs in a
 * {@link Sandbox}, and only its rows reach the new catalogue.
 */
public final class CatalogueRecovery implements AutoCloseable {
    private static final long MIN_FREE_BYTES = 64L << 20;

    /** The entries of a standby that hold data. Others could be included by the operator's configuration. */
    private static final Pattern DATA = Pattern.compile("PG_VERSION|backup_label|base|global|pg_[a-z_]+");

    private static final String IF_TRUSTED =
            "If you are sure that the drives were not tampered with, add --trust-drives";

    /** Fills the empty databases of a new server. */
    public interface RowCopier {
        void copy(DatabaseUrls source, DatabaseUrls target) throws IOException, SQLException, InterruptedException;
    }

    private record FoundDrive(Path folder, DriveAccess.Identity superblock, Optional<RecoveryRecord> record) {}

    /**
     * @param lastUnreached the position of the last record that follows a damaged part of the log
     * @param behindDrives whether a drive has seen a later epoch of the catalogue
     */
    private record Replayed(
            Path drive,
            StandbyName name,
            long position,
            OptionalLong lastUnreached,
            boolean intact,
            boolean behindDrives,
            PostgresTools tools) {}

    private static final Comparator<Replayed> WORST_FIRST = Comparator.comparing(Replayed::intact)
            .thenComparingLong(copy -> copy.name().generation())
            .thenComparingLong(Replayed::position);

    /**
     * @param source the drive with the newest copy
     * @param doubt why it cannot be shown that the copy has every acknowledged write; empty if it can
     * @param missingDrives how many of the witnesses were not found; their disks may have had further drives
     */
    public record Result(Path source, Optional<String> doubt, long missingDrives) {}

    private final DataFolder folder;
    private final List<Path> named;
    private final DriveAccess access;
    private final PostgresFolder primary;
    private final Path workspace;
    private final Map<String, String> environment;
    private final Consumer<String> progress;
    private final List<FoundDrive> drives = new ArrayList<>();
    private final RecoveryRecord record;

    /** Reads the drives in the data folder and the named ones. The caller holds the lock of the data folder. */
    public CatalogueRecovery(
            DataFolder folder,
            List<Path> named,
            DriveAccess access,
            Map<String, String> environment,
            Consumer<String> progress) {
        this.folder = folder;
        this.named = named;
        this.access = access;
        this.primary = new PostgresFolder(folder.postgres());
        this.workspace = folder.postgres().resolve("recovering");
        this.environment = environment;
        this.progress = progress;
        for (Path drive : folder.existingDrives()) {
            boolean _ = find(drive);
        }
        for (Path drive : named) {
            // A pattern also names the places of dead and new disks.
            if (!find(drive) && access.isWrongPath(drive)) {
                throw new CommandFailure(
                        drive + " is not a readable drive: name the folders that contain the files superblock-*");
            }
        }
        this.record = newestRecord();
    }

    private boolean find(Path drive) {
        try {
            DriveAccess.Identity superblock =
                    access.identityOf(drive).read().orElseThrow(() -> new IOException("it contains no drive"));
            if (drives.stream().noneMatch(other -> other.superblock().drive().equals(superblock.drive()))) {
                if (access.isInUse(drive)) {
                    throw new CommandFailure(drive + " is used by a running instance: stop it first");
                }
                drives.add(new FoundDrive(
                        drive,
                        superblock,
                        RecoveryRecord.read(drive.resolve(RecoveryRecord.FILE))
                                .filter(found ->
                                        found.node().equals(superblock.node().toString()))));
            }
            return true;
        } catch (IOException e) {
            progress.accept(drive + " is left out: " + FailureMessage.of(e));
            return false;
        }
    }

    private RecoveryRecord newestRecord() {
        if (drives.isEmpty()) {
            throw new CommandFailure("there are no drives in " + folder.drives()
                    + ": name their folders as arguments, such as /mnt/d{1...6}");
        }
        Map<NodeId, List<Path>> byNode = drives.stream()
                .collect(Collectors.groupingBy(
                        drive -> drive.superblock().node(),
                        Collectors.mapping(FoundDrive::folder, Collectors.toList())));
        if (byNode.size() > 1) {
            throw new CommandFailure(
                    "the drives belong to different nodes: use only one of the groups " + byNode.values());
        }
        RecoveryRecord newest = drives.stream()
                .flatMap(drive -> drive.record().stream())
                .max(RecoveryRecord.OLDEST_FIRST)
                .orElseThrow(() -> new CommandFailure("""
                        these drives have no copy of the catalogue. Anvil creates copies only of the included \
                        PostgreSQL, on the drives of its own node that are on other disks. Keep the drives, and \
                        restore a backup: see docs/operations/backup.md"""));
        if (newest.describesCopies() && !newest.postgres().equals(PostgresBinaries.MAJOR)) {
            throw new CommandFailure("the copies were written by PostgreSQL " + newest.postgres()
                    + ", but this version of Anvil includes PostgreSQL " + PostgresBinaries.MAJOR
                    + ": recover with the version of Anvil that ran last");
        }
        return newest;
    }

    public boolean isKeyOfDrives(String encryptionKey) {
        return InstanceFiles.decrypt(record.files(), encryptionKey).isPresent();
    }

    /** Returns false if the catalogue is on other nodes, so that only {@link #recoverNode} applies. */
    public boolean hasCatalogue() {
        return record.describesCopies();
    }

    /** Brings back the identity, the secrets and the settings. Any copies on the drives are outdated. */
    public void recoverNode(String encryptionKey, boolean dryRun) throws IOException, InterruptedException {
        InstanceFiles files = decrypt(encryptionKey);
        if (!dryRun) {
            // An old image of the data folder would otherwise start as the single member.
            String suffix = replacedSuffix();
            MemberPostgres.killAny(primary);
            setDataAside(suffix);
            FileSystemUtils.deleteRecursively(primary.member());
            new PrimaryRecords(primary).forget();
            installFiles(files, suffix);
        }
    }

    private InstanceFiles decrypt(String encryptionKey) {
        return InstanceFiles.decrypt(record.files(), encryptionKey)
                .orElseThrow(
                        () -> new CommandFailure("this is not the encryption key of these drives: give the value that "
                                + InstanceVariables.SECRET_ENCRYPTION_KEY
                                + " had at the last start, or after the last rotation"));
    }

    /**
     * @param dryRun whether the result is discarded
     * @param rows empty if the operator trusts the drives, so that the files of the copy become the catalogue
     */
    public Result run(String encryptionKey, boolean dryRun, Optional<RowCopier> rows)
            throws IOException, InterruptedException {
        InstanceFiles files = decrypt(encryptionKey);
        if (rows.isPresent() && !Sandbox.isAvailable()) {
            throw new CommandFailure("the copies can contain code, and this kernel cannot confine it: use Linux 5.13 or"
                    + " later with Landlock. " + IF_TRUSTED);
        }
        deleteWorkspace();
        PostgresFolder.createPrivate(workspace);
        // The servers of an instance that was killed would change the files while they are copied.
        var _ = PostgresTools.of(primary, environment).stop();
        List<Replayed> copies = new ArrayList<>();
        for (FoundDrive drive : drives) {
            replay(drive.folder(), files.postgresPassword()).ifPresent(copies::add);
            copies.sort(WORST_FIRST.reversed());
            for (Replayed worse : copies.stream().skip(1).toList()) {
                worse.tools().folder().deleteData();
            }
        }
        if (copies.isEmpty()) {
            throw new CommandFailure("none of these " + drives.size() + " drives has a usable copy of the catalogue:"
                    + " add the other drives, or restore a backup as described in docs/operations/backup.md");
        }
        Set<String> found = ids(drives.stream());
        Result result = new Result(
                copies.getFirst().drive(),
                doubt(copies),
                record.witnesses().drives().stream()
                        .filter(id -> !found.contains(id))
                        .count());
        PostgresTools newest = copies.getFirst().tools();
        if (!dryRun && result.doubt().isPresent()) {
            haltDeletions(newest, files.postgresPassword());
        }
        PostgresFolder recovered =
                rows.isPresent() ? rebuild(newest, files.postgresPassword(), rows.get()) : newest.folder();
        if (!dryRun) {
            install(recovered, files);
        }
        return result;
    }

    private PostgresFolder rebuild(PostgresTools copy, String password, RowCopier rows)
            throws IOException, InterruptedException {
        progress.accept("loading the rows of the newest copy into new databases");
        PostgresFolder rebuilt = new PostgresFolder(workspace.resolve("rebuilt"));
        try (EmbeddedPostgres target = EmbeddedPostgres.start(rebuilt.root(), password, environment, _ -> {});
                IsolatedServer isolated = new IsolatedServer(copy)) {
            LocalServer source = isolated.start(password);
            String databases = "select count(*) from pg_database";
            if (!source.query(databases).equals(new LocalServer(target.port(), password).query(databases))) {
                throw new IOException("the copy has further databases, which would be lost");
            }
            rows.copy(EmbeddedPostgres.urls(source.port(), password), target.urls());
            return rebuilt;
        } catch (IOException | SQLException | CommandFailure e) {
            throw new CommandFailure("the rows cannot be loaded: " + FailureMessage.of(e) + ". " + IF_TRUSTED, e);
        }
    }

    private static Set<String> ids(Stream<FoundDrive> drives) {
        return drives.map(drive -> drive.superblock().drive().toString()).collect(Collectors.toSet());
    }

    private Optional<String> doubt(List<Replayed> copies) throws IOException {
        Replayed newest = copies.getFirst();
        Set<String> intact = copies.stream()
                .filter(Replayed::intact)
                .map(copy -> copy.name().toString())
                .collect(Collectors.toSet());
        Quorum quorum = record.quorum();
        if (intact.isEmpty()) {
            return Optional.of("every copy has damaged pages");
        }
        if (quorum.confirmations() == 0) {
            return Optional.of("the instance last ran without these copies");
        }
        if (!quorum.isCoveredBy(intact)) {
            return Optional.of("each write was on %d of %d copies, and as many are missing or damaged"
                    .formatted(quorum.confirmations(), quorum.standbys().size()));
        }
        Set<String> included = copies.stream()
                .filter(copy -> copy.intact() && copy.lastUnreached().orElse(0) < newest.position())
                .map(copy -> copy.name().toString())
                .collect(Collectors.toSet());
        if (!quorum.isCoveredBy(included)) {
            return Optional.of("the log of a copy is damaged, and no other copy has the changes after the damage");
        }
        if (newest.behindDrives()) {
            return Optional.of("the drives have seen a later state of the catalogue than its newest copy has");
        }
        if (hasLaterGeneration(copies)) {
            return Optional.of("the catalogue was restored or moved while these drives were away");
        }
        if (!record.witnesses()
                .ruleOutSuccessor(
                        ids(drives.stream().filter(drive -> drive.record().isPresent())))) {
            return Optional.of("these drives are too few to show that the instance did not continue without them");
        }
        return Optional.empty();
    }

    /** The data folder may have kept its record, and a drive with a damaged record may have kept its copy. */
    private boolean hasLaterGeneration(List<Replayed> copies) throws IOException {
        return copies.stream().anyMatch(copy -> copy.name().generation() > record.generation())
                || new PrimaryRecords(primary)
                        .newest()
                        .filter(own -> own.node().equals(record.node()) && own.generation() > record.generation())
                        .isPresent();
    }

    private Optional<Replayed> replay(Path drive, String password) throws IOException, InterruptedException {
        PostgresFolder standby =
                new PostgresFolder(drive.resolve(PostgresProcesses.STANDBY_FOLDER), folder.standbyLog());
        PostgresTools tools = PostgresTools.of(
                new PostgresFolder(Files.createTempDirectory(workspace, "copy-"), folder.standbyLog()), environment);
        try {
            Optional<StandbyName> name = StandbyName.in(standby.data());
            if (name.isEmpty()) {
                return Optional.empty();
            }
            progress.accept("reading the copy on " + drive);
            DriveInspector.requireNoLink(standby);
            requireOwner(drive, standby);
            if (standby.process().isPresent()) {
                var _ = PostgresTools.of(standby, environment).stop();
            }
            copy(standby.data(), tools.folder().unfinished());
            tools.finishData();
            try (IsolatedServer isolated = new IsolatedServer(tools)) {
                LocalServer server = isolated.start(password);
                long position = Long.parseLong(
                        server.query("select pg_last_wal_replay_lsn() - '0/0'").orElseThrow());
                OptionalLong lastUnreached = LogTail.lastRecordAfter(position, standby);
                if (lastUnreached.isPresent()) {
                    progress.accept("the log of the copy on " + drive + " is damaged before its end");
                }
                boolean intact = isIntact(server, drive);
                return Optional.of(new Replayed(
                        drive, name.get(), position, lastUnreached, intact, intact && isBehindDrives(server), tools));
            }
        } catch (IOException | UncheckedIOException | SQLException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            requireSpace(0);
            progress.accept("the copy on " + drive + " cannot be used: " + FailureMessage.of(e));
            FileSystemUtils.deleteRecursively(tools.folder().root());
            return Optional.empty();
        }
    }

    /** Databases can contain code. PostgreSQL refuses those of another user, but here it sees only our copy. */
    private void requireOwner(Path drive, PostgresFolder standby) throws IOException {
        UserPrincipal owner = Files.getOwner(standby.data());
        if (!owner.equals(Files.getOwner(workspace)) && !owner.equals(Files.getOwner(drive))) {
            throw new IOException(standby.data() + " belongs to the user " + owner.getName()
                    + ", who does not own the drive: if you trust its content, change its owner");
        }
    }

    /** Reveals a log whose end has vanished without a trace, because drives learn only of confirmed epochs. */
    private boolean isBehindDrives(LocalServer server) throws SQLException {
        long seen = drives.stream()
                .mapToLong(drive -> drive.superblock().epoch())
                .max()
                .orElseThrow();
        return seen > 0
                && server.query(
                                EmbeddedPostgres.REGIONAL,
                                "select 1 from catalogue where greatest(epoch, seen_epoch) >= " + seen)
                        .isEmpty();
    }

    /** A full disk here must not be taken for a damaged copy. */
    private void requireSpace(long bytes) throws IOException {
        long missing = bytes + MIN_FREE_BYTES - Files.getFileStore(workspace).getUsableSpace();
        if (missing > 0) {
            throw new CommandFailure(folder.postgres() + " needs space for two copies of the catalogue: free at least "
                    + Math.ceilDiv(missing, 1 << 20) + " MB");
        }
    }

    /** Leaves out links and special files, which PostgreSQL does not create. */
    private void copy(Path source, Path target) throws IOException {
        List<Path> entries;
        try (Stream<Path> all = Files.walk(source)) {
            entries = all.filter(entry -> DATA.matcher(
                                    source.relativize(entry).getName(0).toString())
                            .matches())
                    .toList();
        }
        requireSpace(
                entries.stream().mapToLong(entry -> entry.toFile().length()).sum());
        PostgresFolder.createPrivate(target);
        for (Path entry : entries) {
            Path copy = target.resolve(source.relativize(entry));
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                PostgresFolder.createPrivate(copy);
            } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                Files.copy(entry, copy);
            }
        }
        // With this file and no archive, the server replays the log that it has, and then becomes a primary.
        Files.writeString(target.resolve("recovery.signal"), "");
    }

    private boolean isIntact(LocalServer server, Path drive) throws SQLException, InterruptedException {
        try {
            BaseBackup.verify(server, OptionalInt.empty());
            return true;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            progress.accept("the copy on " + drive + " is damaged: " + FailureMessage.of(e));
            return false;
        }
    }

    /** The drives reveal only a loss of more than an epoch. After a shorter one, the sweep would delete its shards. */
    private static void haltDeletions(PostgresTools tools, String password) throws IOException, InterruptedException {
        try (IsolatedServer isolated = new IsolatedServer(tools)) {
            haltDeletions(isolated.start(password));
        } catch (SQLException e) {
            throw new IOException("cannot halt deletions in the recovered catalogue: " + FailureMessage.of(e), e);
        }
    }

    /** Waits for no standby. */
    public static void haltDeletions(LocalServer primary) throws SQLException {
        var _ = primary.query(EmbeddedPostgres.REGIONAL, """
                    set synchronous_commit = local;
                    update catalogue
                    set halted_at = coalesce(halted_at, clock_timestamp()), seen_epoch = coalesce(seen_epoch, epoch)""");
    }

    /** From the first step to the last, the folder has no catalogue, so an instance does not start with a mixture. */
    private void install(PostgresFolder recovered, InstanceFiles files) throws IOException {
        String suffix = replacedSuffix();
        setDataAside(suffix);
        installFiles(files, suffix);
        PostgresConfigurationFiles.restore(files, recovered);
        RestoreMarker.write(folder, access, progress);
        DurableFile.move(recovered.data(), primary.data());
    }

    private void setDataAside(String suffix) throws IOException {
        if (Files.exists(primary.data(), LinkOption.NOFOLLOW_LINKS)) {
            Path former = primary.root().resolve("data" + suffix);
            DurableFile.move(primary.data(), former);
            progress.accept("the former catalogue is kept in " + former);
        }
    }

    private static String replacedSuffix() {
        return ".replaced-" + Instant.now().toEpochMilli();
    }

    private void installFiles(InstanceFiles files, String suffix) throws IOException {
        files.write(folder, suffix);
        access.relocate(folder, named);
        DurableFile.write(folder.drivesUsed(), "");
        DurableFile.write(folder.keyShown(), "");
    }

    private void deleteWorkspace() throws IOException, InterruptedException {
        for (File copy : Objects.requireNonNullElse(workspace.toFile().listFiles(), new File[0])) {
            var _ = PostgresTools.of(new PostgresFolder(copy.toPath()), environment)
                    .stop();
        }
        FileSystemUtils.deleteRecursively(workspace);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        deleteWorkspace();
    }
}
