package dev.anvil.postgres.drive;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.StandbySettings;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.dao.DataAccessException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The included PostgreSQL with its standbys on the drives (ADR 36). PostgreSQL replicates, and makes commits wait.
 * This class only decides which standbys exist and count.
 *
 * <h2>The problem</h2>
 *
 * <p>After the loss of the system disk, {@code anvil recover} has only the drives, and must tell whether the standbys
 * that it finds have every acknowledged commit. Each drive therefore has a {@link RecoveryRecord}, which promises that
 * every such commit is on so many of these standbys. Three things have to agree, and they cannot change at once:
 *
 * <ul>
 *   <li>the <em>wanted</em> quorum, which follows from the standbys that are healthy now,
 *   <li>the <em>setting</em> {@code synchronous_standby_names}, which decides what commits wait for, and
 *   <li>the <em>record</em> on the drives. A new one is only proposed until enough drives, its witnesses, have it.
 * </ul>
 *
 * <p>The record must be true after a crash at any point. {@link QuorumStep} knows the order of the changes that
 * ensures this, and has no I/O. This class gives it the facts, and carries out one step in each round:
 *
 * <pre>
 *   inspect the drives → ask the primary → start or give up standbys → one {@link QuorumStep}
 * </pre>
 *
 * <p>A round works from what it observes, so a failed one is simply repeated. While all drives are on the disk of the
 * primary, there is no record, and a round only checks that this is still so.
 *
 * <h2>The start</h2>
 *
 * <ol>
 *   <li>Before the server starts, its record is compared with those on the drives. A primary that is older than its
 *       copies would overwrite them, so it is refused unless a {@link RestoreMarker} names them.
 *   <li>{@link #start} runs rounds until the standbys have confirmed the whole log. The start is also refused if a
 *       standby turns out to be ahead of the primary, or has no replication slot there.
 *   <li>The services start, and the storage node may create drives. {@link #completeStart} then lets the records take
 *       the secrets of this start, and allows unused copies to be replaced. Before that, the encryption key could be a
 *       mistyped one.
 * </ol>
 *
 * <p>Rounds run on the starting thread and on a background task, always under the monitor of this object. Clients never
 * take that monitor. {@code QuorumStepTest} simulates crashes between the steps, and {@code ReplicatedPostgresIT} uses
 * real servers.
 */
public final class ReplicatedPostgres implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedPostgres.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration INTERVAL_IN_CHANGE = Duration.ofMillis(100);
    private static final Duration INTERVAL_ON_ONE_DISK = Duration.ofSeconds(15);
    private static final Duration INSPECTION_TIMEOUT = Duration.ofMillis(500);
    private static final Duration FIRST_INSPECTION_TIMEOUT = Duration.ofSeconds(30);

    /** A large catalogue takes hours to copy. The start then continues, and the status shows what is missing. */
    private static final Duration MAX_WAIT_FOR_NEEDED_COPY = Duration.ofMinutes(2);

    private static final Duration MAX_WAIT_FOR_SPARE_COPY = Duration.ofSeconds(20);

    /** After this time, a step that does not take effect is reported. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    /** Each change of the free space in {@code anvil.location} makes all sessions read the settings. */
    private static final int SPACE_STEPS = 200;

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final EmbeddedPostgres server;
    private final LocalServer primary;
    private final FileStore primaryStore;
    private final PrimaryRecords records;
    private final StandbyDrives drives;
    private final long startNanos = System.nanoTime();
    private final BackgroundTask task = new BackgroundTask("catalogue-standbys", this::runRound);

    // The following fields are guarded by this.
    private @Nullable ControlSession session;
    private StandbySettings settings;
    private String address = "";
    private long reportedFreeBytes;

    /** The end of the log when this process first asked the primary. */
    private long startPosition;

    /** The end of the log in the previous round, with which the progress of the standbys is compared. */
    private long earlierPosition;

    /** The quorum in the settings file. */
    private Quorum setting;

    /** The end of the log when the setting had taken effect. */
    private OptionalLong settingPosition = OptionalLong.empty();

    /** Each start writes a record, which ends the {@link RestoreMarker} of any other data folder. */
    private boolean startRecorded;

    /** Whether commits already wait for standbys. Only a checkpoint makes PostgreSQL begin with that at once. */
    private boolean commitsWait;

    private QuorumStep step = new QuorumStep.AwaitStandbys();
    private Duration stepSince = Duration.ZERO;

    /** Whether enough standbys have all commits from before the present setting. */
    private boolean confirmed;

    /** True until the standbys have been awaited for the first time. */
    private boolean starting = true;

    /** True from {@link #completeStart} on. */
    private boolean secretsAccepted;

    private boolean closed;

    private ReplicatedPostgres(
            DatabaseOptions options,
            DatabaseSecrets secrets,
            PrimaryRecords records,
            StandbyDrives drives,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        this.options = options;
        this.secrets = secrets;
        this.records = records;
        this.drives = drives;
        this.primaryStore = Files.getFileStore(options.folder().postgres());
        this.setting = QuorumStep.atStart(records.recorded(), records.proposed());
        this.commitsWait = setting.confirmations() > 0;
        this.settings = currentSettings();
        String password = secrets.postgresPassword();
        this.server = EmbeddedPostgres.start(
                options.folder().postgres(), password, options.environment(), progress, settings);
        this.primary = new LocalServer(server.port(), password);
    }

    /** Returns when the standbys have confirmed all commits that the primary has, so that no answer rests on others. */
    public static ReplicatedPostgres start(DatabaseOptions options, DatabaseSecrets secrets, Consumer<String> progress)
            throws IOException, InterruptedException {
        PostgresFolder folder =
                new PostgresFolder(Files.createDirectories(options.folder().postgres()));
        PrimaryRecords records = new PrimaryRecords(folder);
        StandbyDrives drives = new StandbyDrives(options, secrets, PostgresTools.of(folder, options.environment()));
        drives.inspect(Optional.empty(), false, FIRST_INSPECTION_TIMEOUT);
        compareWithDrives(options.folder(), records, drives);
        ReplicatedPostgres postgres = new ReplicatedPostgres(options, secrets, records, drives, progress);
        try {
            postgres.awaitStandbys(progress);
        } catch (IOException | InterruptedException | RuntimeException e) {
            // Interrupted I/O leaves the flag set, which would end the wait for the servers.
            boolean _ = Thread.interrupted();
            postgres.close();
            throw e;
        }
        postgres.task.start();
        return postgres;
    }

    /** The copies must not be overwritten with an older catalogue, unless the operator has restored it. */
    private static void compareWithDrives(DataFolder folder, PrimaryRecords records, StandbyDrives drives)
            throws IOException, InterruptedException {
        Optional<RecoveryRecord> onDrives = drives.newestRecord();
        Optional<RestoreMarker> marker = RestoreMarker.read(folder);
        Optional<RecoveryRecord> own = records.newest();
        long ownGeneration = own.map(RecoveryRecord::generation).orElse(0L);
        boolean outdated = false;
        if (onDrives.isPresent()) {
            RecoveryRecord found = onDrives.get();
            outdated = own.isEmpty() || !own.get().node().equals(found.node()) || found.isNewerThan(own.get());
            // An interrupted start may have begun a generation that no drive has seen, and that only looks newer.
            boolean unknown = outdated || (marker.isPresent() && found.generation() != ownGeneration);
            if (unknown && marker.filter(decision -> decision.names(found)).isEmpty()) {
                if (!found.describesCopies()) {
                    throw olderThanMembers(folder);
                }
                if (drives.haveCopies() || !found.quorum().standbys().isEmpty()) {
                    throw olderThanCopies(folder);
                }
            }
        }
        Optional<RecoveryRecord> known = onDrives.or(() -> own);
        if (known.isPresent() && (outdated || marker.isPresent())) {
            RecoveryRecord last = known.get();
            Witnesses witnesses = Witnesses.NONE;
            if (marker.filter(RestoreMarker::needsWitnesses).isPresent()) {
                witnesses = outdated ? last.witnesses() : records.witnesses();
            }
            requireWitnesses(folder, witnesses, drives.ids());
            // The new record keeps the witnesses, so that a repeated start needs them too.
            records.beginGeneration(last.node(), Math.max(last.generation(), ownGeneration), witnesses, last.files());
            drives.inspect(records.newest(), false, FIRST_INSPECTION_TIMEOUT);
            requireWitnesses(folder, witnesses, drives.having(records.newest().orElseThrow()));
        }
        DurableFile.delete(RestoreMarker.file(folder));
    }

    /**
     * Refuses a new generation unless enough witnesses of the last record are present. A later recovery from the absent
     * drives would otherwise take their old record for the current one.
     */
    private static void requireWitnesses(DataFolder folder, Witnesses witnesses, Set<String> drives) {
        if (!witnesses.acceptSuccessorOn(drives)) {
            throw tooFewDrives(folder, witnesses, "it was restored");
        }
    }

    private static CommandFailure olderThanMembers(DataFolder folder) {
        return new CommandFailure("""
                the catalogue in %1$s is outdated: the drives show that the current one is on other nodes.
                  - `%2$s recover --replace --data %3$s` sets it aside, so that this node uses theirs.
                  - If all members are lost for good, `%2$s recover --discard-copies --data %3$s` keeps it. \
                Everything that was written after it is then lost\
                """.formatted(folder.postgres(), InvokedCommandName.asTyped(), folder));
    }

    private static CommandFailure olderThanCopies(DataFolder folder) {
        return new CommandFailure("""
                the catalogue in %1$s is older than its copies on the drives, or belongs to other drives.
                  - `%2$s recover --replace --data %3$s` replaces it by the newest copy.
                  - If you have put it there on purpose, `%2$s recover --discard-copies --data %3$s` keeps it. \
                Everything that was written after it is then lost\
                """.formatted(folder.postgres(), InvokedCommandName.asTyped(), folder));
    }

    /**
     * Tells the drives that their copies are no longer current, because the instance uses another server now. The
     * copies stay, like the data of the primary.
     */
    public static void withdraw(DatabaseOptions options, DatabaseSecrets secrets)
            throws IOException, InterruptedException {
        PostgresFolder folder = new PostgresFolder(options.folder().postgres());
        PrimaryRecords records = new PrimaryRecords(folder);
        if (records.newest().isEmpty()
                && options.currentDrives().stream()
                        .noneMatch(drive -> Files.exists(drive.resolve(RecoveryRecord.FILE)))) {
            return;
        }
        Files.createDirectories(folder.root());
        StandbyDrives drives = new StandbyDrives(options, secrets, PostgresTools.of(folder, options.environment()));
        drives.inspect(Optional.empty(), false, FIRST_INSPECTION_TIMEOUT);
        // The data folder may be a new one, after a backup was restored to the other server.
        boolean newFolder = records.newest().isEmpty();
        Optional<RecoveryRecord> last = records.newest()
                .or(() -> drives.newestRecord().filter(record -> record.quorum().confirmations() > 0));
        if (last.isPresent()) {
            records.beginGeneration(
                    last.get().node(),
                    last.get().generation(),
                    Witnesses.NONE,
                    last.get().files());
            Optional<RecoveryRecord> withdrawn = records.newest();
            if (newFolder) {
                // A catalogue in this folder must not pass for the origin of the copies.
                records.forget();
            }
            drives.inspect(withdrawn, false, FIRST_INSPECTION_TIMEOUT);
        }
    }

    /** Tells the cluster which node has this server, so that the node is not removed. */
    public synchronized void announce(String nodeAddress) throws IOException, InterruptedException {
        address = nodeAddress;
        writeSettings();
    }

    public LocalServer primary() {
        return primary;
    }

    public DatabaseUrls urls() {
        return server.urls();
    }

    /**
     * Waits for the standbys on the drives that the storage node has just created. From now on the drives get the
     * secrets of this start: the services have accepted them, so the encryption key is not a mistyped one.
     *
     * @return whether the drives can be used for a recovery
     */
    public boolean completeStart(Consumer<String> progress) throws IOException, InterruptedException {
        synchronized (this) {
            secretsAccepted = true;
        }
        awaitStandbys(progress);
        synchronized (this) {
            return records.newest().isPresent();
        }
    }

    private void awaitStandbys(Consumer<String> progress) throws IOException, InterruptedException {
        boolean announced = false;
        Duration began = now();
        while (true) {
            synchronized (this) {
                round();
                if (closed || isReady(now().minus(began))) {
                    starting = false;
                    return;
                }
                if (!announced
                        && (starting || !drives.active().stream().allMatch(this::isRecorded))
                        && !drives.active().isEmpty()) {
                    announced = true;
                    progress.accept("copies of the catalogue on "
                            + drives.active().stream()
                                    .map(standby -> standby.place()
                                            .realFolder()
                                            .getFileName()
                                            .toString())
                                    .collect(Collectors.joining(", ")));
                }
            }
            Thread.sleep(INTERVAL_IN_CHANGE);
        }
    }

    /** Returns when all drives that work have the present secrets. Fails if none works. */
    public void awaitRecord() throws IOException, InterruptedException {
        Duration deadline = now().plus(STEP_TIMEOUT);
        while (!recordFiles()) {
            if (now().compareTo(deadline) > 0) {
                throw new IOException("the drives have not stored the secrets in time: see `anvil status`");
            }
            Thread.sleep(INTERVAL_IN_CHANGE);
        }
    }

    private synchronized boolean recordFiles() throws IOException, InterruptedException {
        round();
        Optional<RecoveryRecord> record = records.newest();
        return record.isEmpty()
                || (record.get().files().equals(files())
                        && records.proposed().isEmpty()
                        && (!drives.ids().isEmpty() || !options.expectsDrives())
                        && drives.allHave(record.get()));
    }

    private boolean isReady(Duration waited) {
        Optional<RecoveryRecord> record = records.newest();
        if (record.isEmpty()) {
            return !drives.areBusy();
        }
        Duration maxWait =
                setting.confirmations() < Quorum.MAX_CONFIRMATIONS ? MAX_WAIT_FOR_NEEDED_COPY : MAX_WAIT_FOR_SPARE_COPY;
        boolean complete = drives.expected().stream()
                .allMatch(standby -> (isRecorded(standby) && standby.health().isCaughtUp())
                        || now().minus(standby.since()).compareTo(maxWait) > 0);
        // Copies that keep failing, as those of a damaged primary do, are begun on one drive after the other.
        return confirmed
                && (isOverdue() || (step instanceof QuorumStep.Done && drives.allHave(record.get())))
                && (complete || waited.compareTo(MAX_WAIT_FOR_NEEDED_COPY) > 0);
    }

    private boolean isRecorded(StandbyDrive.Copy standby) {
        return records.recorded().standbys().contains(standby.name());
    }

    private synchronized Duration runRound() throws InterruptedException {
        try {
            round();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (records.newest().isEmpty()) {
            // During the first start, the drives are about to appear.
            return secretsAccepted ? INTERVAL_ON_ONE_DISK : INTERVAL;
        }
        return step instanceof QuorumStep.Done || isOverdue() ? INTERVAL : INTERVAL_IN_CHANGE;
    }

    private void round() throws IOException, InterruptedException {
        if (closed) {
            return;
        }
        // An unused copy is better than none, so it stays until a current one exists.
        drives.inspect(
                records.newest(),
                secretsAccepted && step instanceof QuorumStep.Done && setting.confirmations() > 0,
                INSPECTION_TIMEOUT);
        beginWithNewDrives();
        Optional<RecoveryRecord> record = records.newest();
        if (record.isPresent()) {
            records.noteWrittenTo(drives.having(record.get()));
            try {
                supervise(record.get(), session());
            } catch (SQLException | DataAccessException e) {
                closeSession();
                throw new IOException("cannot ask PostgreSQL about its standbys: " + FailureMessage.of(e), e);
            }
        }
        writeSettings();
    }

    /** Creates the first record when a second disk appears, and a new one if all drives were replaced. */
    private void beginWithNewDrives() throws IOException {
        Optional<RecoveryRecord> own = records.newest();
        if (secretsAccepted
                && drives.wantedStandbys() > 0
                && drives.newestRecord().isEmpty()
                && !own.map(RecoveryRecord::node).equals(drives.node())
                && records.recorded().confirmations() == 0
                && records.proposed().isEmpty()) {
            records.beginGeneration(
                    drives.node().orElseThrow(),
                    own.map(RecoveryRecord::generation).orElse(0L),
                    Witnesses.NONE,
                    files());
        }
    }

    private void supervise(RecoveryRecord record, ControlSession primarySession)
            throws IOException, InterruptedException {
        if (starting
                && !primarySession.allSlots().containsAll(records.recorded().standbys())) {
            // The slots of recorded standbys are never dropped, so this is not the data from which they were copied.
            throw olderThanCopies(options.folder());
        }
        Map<String, ControlSession.Progress> reported = observe(primarySession);
        drives.maintain(record, primarySession, primary, startPosition, now());
        Quorum wanted = Quorum.of(drives.expected().stream()
                .filter(standby ->
                        (standby.server().isActive() && standby.health().isCaughtUp())
                                || (setting.standbys().contains(standby.name())
                                        && standby.health().isWorthWaitingFor(now())))
                .map(StandbyDrive.Copy::name)
                .collect(Collectors.toSet()));
        if (starting
                && drives.all().stream().anyMatch(standby -> standby.server().state() == DriveServer.State.AHEAD)) {
            // Later starts must be refused too, even if the drive with this copy is away.
            records.forget();
            throw olderThanCopies(options.folder());
        }
        Set<String> upToDate = reported.entrySet().stream()
                .filter(standby -> standby.getValue().flushed() >= settingPosition.orElse(Long.MAX_VALUE))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Optional<Quorum> configured = Optional.of(setting).filter(_ -> settingPosition.isPresent());
        confirmed = configured.isPresent() && setting.isReachedBy(upToDate);
        QuorumStep next = QuorumStep.next(wanted, records.recorded(), records.proposed(), configured, upToDate);
        if (next instanceof QuorumStep.Done
                && !(startRecorded
                        && record.witnesses().equals(drives.witnessesFor(wanted))
                        && record.files().equals(files()))) {
            next = new QuorumStep.WriteRecord(wanted);
        }
        take(next, primarySession);
        if (secretsAccepted && step instanceof QuorumStep.Done && setting.confirmations() == 0) {
            drives.replaceUnusedCopy(record, primarySession, primary, now());
        }
    }

    private Map<String, ControlSession.Progress> observe(ControlSession primarySession) {
        Map<String, ControlSession.Progress> reported = primarySession.standbys();
        for (StandbyDrive.Copy standby : drives.all()) {
            standby.health().observe(Optional.ofNullable(reported.get(standby.name())), earlierPosition, now());
            // A replay after a crash may take minutes. The start waits for it, but commits of clients do not.
            boolean preparing = standby.server().isActive() && standby.server().state() != DriveServer.State.RUNNING;
            if (preparing && (starting || !setting.standbys().contains(standby.name()))) {
                standby.health().excuse(now());
            }
        }
        earlierPosition = primarySession.flushed();
        return reported;
    }

    private void take(QuorumStep next, ControlSession primarySession) throws IOException, InterruptedException {
        if (!next.equals(step)) {
            step = next;
            stepSince = now();
        }
        switch (next) {
            case QuorumStep.WriteRecord(Quorum quorum) -> {
                records.propose(quorum, drives.witnessesFor(quorum), files());
                startRecorded = true;
            }
            case QuorumStep.Configure(Quorum quorum) -> configure(quorum, primarySession);
            case QuorumStep.AwaitDrives _ -> {
                if (isOverdue() && !confirmed) {
                    throw tooFewDrives(options.folder(), records.witnesses(), "its copies are unavailable");
                }
            }
            case QuorumStep.AwaitStandbys _, QuorumStep.Done _ -> {}
        }
        Set<String> needed = new HashSet<>(records.recorded().standbys());
        needed.addAll(records.proposed().orElse(Quorum.NONE).standbys());
        needed.addAll(setting.standbys());
        drives.active().forEach(standby -> needed.add(standby.name()));
        primarySession.dropSlotsExcept(StandbyName.PREFIX, needed);
    }

    private void configure(Quorum quorum, ControlSession primarySession) throws IOException, InterruptedException {
        if (!quorum.equals(setting)) {
            LOG.atLevel(quorum.confirmations() < setting.confirmations() ? Level.WARN : Level.INFO)
                    .log(
                            "The quorum of the catalogue changes: commits wait for {} of {} copies",
                            quorum.confirmations(),
                            quorum.standbys().size());
            setting = quorum;
            settingPosition = OptionalLong.empty();
            commitsWait &= quorum.confirmations() > 0;
        }
        writeSettings();
        if (hasApplied(quorum, primarySession)) {
            if (!commitsWait && quorum.confirmations() > 0) {
                primarySession.checkpoint();
                commitsWait = true;
            }
            // A new copy ends with a file of the log. A recovery could not tell that from the loss of the next file.
            primarySession.writeToLog();
            settingPosition = OptionalLong.of(primarySession.flushed());
        } else if (isOverdue()) {
            throw new CommandFailure("PostgreSQL does not apply the value of synchronous_standby_names that the copies"
                    + " of the catalogue need: remove your own value, or correct the error that postgres.log in "
                    + options.folder().postgres() + " shows");
        }
    }

    /**
     * Returns whether each further commit waits for this quorum. The processes of the server read a changed setting one
     * after the other.
     */
    private static boolean hasApplied(Quorum quorum, ControlSession primarySession) {
        return primarySession.synchronousNames().equals(quorum.setting())
                && primarySession.standbys().entrySet().stream()
                        .allMatch(standby -> standby.getValue().inQuorum()
                                == quorum.standbys().contains(standby.getKey()));
    }

    private static CommandFailure tooFewDrives(DataFolder folder, Witnesses witnesses, String event) {
        return new CommandFailure("""
                the catalogue accepts no changes, because %s and fewer than %d of %d drives \
                can record that. Mount the disks. If they are lost for good, stop Anvil and run \
                `%s recover --discard-copies --data %s`\
                """.formatted(
                        event, witnesses.required(), witnesses.drives().size(), InvokedCommandName.asTyped(), folder));
    }

    /** Returns the encrypted files for a record: those of the last record, unless they have changed. */
    private String files() throws IOException {
        Optional<String> recorded = records.newest().map(RecoveryRecord::files);
        if (!secretsAccepted) {
            return recorded.orElseThrow();
        }
        String key = secrets.encryptionKey();
        Optional<InstanceFiles> earlier = recorded.flatMap(encrypted -> InstanceFiles.decrypt(encrypted, key));
        InstanceFiles present = InstanceFiles.read(options.folder(), secrets)
                .over(PostgresConfigurationFiles.read(
                        new PostgresFolder(options.folder().postgres())));
        InstanceFiles files = earlier.map(present::over).orElse(present);
        return earlier.equals(Optional.of(files)) ? recorded.orElseThrow() : files.encrypt(key);
    }

    private void writeSettings() throws IOException, InterruptedException {
        StandbySettings current = currentSettings();
        if (!current.equals(settings)) {
            server.configure(current);
            settings = current;
        }
    }

    private StandbySettings currentSettings() throws IOException {
        long capacity = primaryStore.getTotalSpace();
        long free = primaryStore.getUsableSpace();
        if (reportedFreeBytes == 0 || Math.abs(free - reportedFreeBytes) > capacity / SPACE_STEPS) {
            reportedFreeBytes = free;
        }
        ObjectNode location = JsonNodeFactory.instance
                .objectNode()
                .put("host", options.nodeName())
                .put("address", address)
                .put("folder", options.folder().postgres().toString())
                .put("disk", drives.primaryDisk().name())
                .put("freeBytes", reportedFreeBytes)
                .put("capacityBytes", capacity)
                .put("wantedStandbys", drives.wantedStandbys());
        ArrayNode standbys = location.putArray("standbys");
        drives.active()
                .forEach(standby -> standbys.addObject()
                        .put("name", standby.name())
                        .put("progress", standby.server().progress())
                        .put(
                                "folder",
                                standby.place()
                                        .realFolder()
                                        .resolve(PostgresProcesses.STANDBY_FOLDER)
                                        .toString())
                        .put("disk", standby.place().disk().name()));
        Set<String> withSpace = new HashSet<>(setting.standbys());
        withSpace.removeAll(drives.lowOnSpace());
        return new StandbySettings(
                setting.setting(), location.toString(), !setting.isReachedBy(withSpace), drives.needSmallLog());
    }

    private ControlSession session() throws SQLException {
        ControlSession open = session;
        if (open == null) {
            open = new ControlSession(primary);
            session = open;
            earlierPosition = open.flushed();
            if (startPosition == 0) {
                startPosition = earlierPosition;
            }
            drives.active().forEach(standby -> standby.health().excuse(now()));
        }
        return open;
    }

    private void closeSession() {
        try (ControlSession _ = session) {
            session = null;
        } catch (SQLException e) {
            LOG.debug("The session with PostgreSQL had ended already", e);
        }
    }

    private boolean isOverdue() {
        return now().minus(stepSince).compareTo(STEP_TIMEOUT) > 0;
    }

    private Duration now() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Leaves the servers running without supervision, as if this process had been killed. */
    void abandon() throws InterruptedException {
        task.stop();
        synchronized (this) {
            closed = true;
            closeSession();
        }
        server.abandon();
    }

    /** The standbys stop first, because the primary would wait for one that hangs. */
    @Override
    public void close() throws IOException, InterruptedException {
        try (EmbeddedPostgres _ = server) {
            abandon();
            drives.stop();
        }
    }
}
