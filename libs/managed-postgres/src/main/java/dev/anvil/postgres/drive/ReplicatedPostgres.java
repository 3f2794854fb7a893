package dev.anvil.postgres.drive;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.dao.DataAccessException;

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
 * ensures this, and {@link QuorumChange} how far they have come. Neither has any I/O. This class gives them the facts,
 * and carries out one step in each round:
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
 * <p>Each {@link Phase} follows the one before it, except that any of them may end with {@code CLOSED}.
 *
 * <ol>
 *   <li>{@link StartCheck} compares the record of the primary with those on the drives. A primary that is older than
 *       its copies would overwrite them, so it is refused unless a {@link RestoreMarker} names them.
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

    /** A large catalogue takes hours to copy. The start then continues, and the status shows what is missing. */
    private static final Duration MAX_WAIT_FOR_NEEDED_COPY = Duration.ofMinutes(2);

    private static final Duration MAX_WAIT_FOR_SPARE_COPY = Duration.ofSeconds(20);

    private enum Phase {
        /** No service uses the catalogue yet, so a standby that contradicts the primary refuses the start. */
        AWAITING_STANDBYS,
        /** The services are starting. The encryption key may be a mistyped one, so the records keep their secrets. */
        AWAITING_SERVICES,
        RUNNING,
        CLOSED
    }

    private final DatabaseOptions options;
    private final DatabaseSecrets secrets;
    private final EmbeddedPostgres server;
    private final LocalServer primary;
    private final PrimaryRecords records;
    private final StandbyDrives drives;
    private final long startNanos = System.nanoTime();
    private final BackgroundTask task = new BackgroundTask("catalogue-standbys", this::runRound);

    // The following fields and their content are guarded by this, like the records and the drives.
    private final PrimarySession session;
    private final PrimarySettings settings;
    private final QuorumChange quorum;
    private Phase phase = Phase.AWAITING_STANDBYS;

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
        this.quorum = new QuorumChange(records.recorded(), records.proposed());
        this.settings = new PrimarySettings(options, drives, quorum.setting());
        String password = secrets.postgresPassword();
        this.server = EmbeddedPostgres.start(
                options.folder().postgres(), password, options.environment(), progress, settings.current());
        this.primary = new LocalServer(server.port(), password);
        this.session = new PrimarySession(primary);
    }

    /** Returns when the standbys have confirmed all commits that the primary has, so that no answer rests on others. */
    public static ReplicatedPostgres start(DatabaseOptions options, DatabaseSecrets secrets, Consumer<String> progress)
            throws IOException, InterruptedException {
        PostgresFolder folder =
                new PostgresFolder(Files.createDirectories(options.folder().postgres()));
        PrimaryRecords records = new PrimaryRecords(folder);
        StandbyDrives drives = new StandbyDrives(options, secrets, PostgresTools.of(folder, options.environment()));
        drives.inspect(Optional.empty(), false, StandbyDrives.FIRST_INSPECTION_TIMEOUT);
        StartCheck.run(options.folder(), records, drives);
        ReplicatedPostgres postgres = new ReplicatedPostgres(options, secrets, records, drives, progress);
        try {
            postgres.awaitStandbys(progress);
            postgres.advanceTo(Phase.AWAITING_SERVICES);
        } catch (IOException | InterruptedException | RuntimeException e) {
            // Interrupted I/O leaves the flag set, which would end the wait for the servers.
            boolean _ = Thread.interrupted();
            postgres.close();
            throw e;
        }
        postgres.task.start();
        return postgres;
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
        drives.inspect(Optional.empty(), false, StandbyDrives.FIRST_INSPECTION_TIMEOUT);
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
            drives.inspect(withdrawn, false, StandbyDrives.FIRST_INSPECTION_TIMEOUT);
        }
    }

    /** Tells the cluster which node has this server, so that the node is not removed. */
    public synchronized void announce(String nodeAddress) throws IOException, InterruptedException {
        settings.setAddress(nodeAddress);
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
        advanceTo(Phase.RUNNING);
        awaitStandbys(progress);
        synchronized (this) {
            return records.newest().isPresent();
        }
    }

    private synchronized void advanceTo(Phase later) {
        if (later.compareTo(phase) > 0) {
            phase = later;
        }
    }

    private void awaitStandbys(Consumer<String> progress) throws IOException, InterruptedException {
        boolean announced = false;
        Duration began = now();
        while (true) {
            synchronized (this) {
                round();
                if (phase == Phase.CLOSED || isReady(now().minus(began))) {
                    return;
                }
                if (!announced
                        && (phase == Phase.AWAITING_STANDBYS
                                || !drives.active().stream().allMatch(this::isRecorded))
                        && !drives.active().isEmpty()) {
                    announced = true;
                    progress.accept("copies of the catalogue on "
                            + drives.active().stream()
                                    .map(standby -> standby.drive()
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
        Duration deadline = now().plus(QuorumChange.STEP_TIMEOUT);
        while (!recordFiles()) {
            if (now().compareTo(deadline) > 0) {
                throw new IOException("the drives have not stored the secrets in time: see `anvil status`");
            }
            Thread.sleep(INTERVAL_IN_CHANGE);
        }
    }

    private synchronized boolean recordFiles() throws IOException, InterruptedException {
        if (phase == Phase.CLOSED) {
            throw new IOException("the drives have not stored the secrets, because PostgreSQL has stopped");
        }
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
        Duration maxWait = quorum.setting().confirmations() < Quorum.MAX_CONFIRMATIONS
                ? MAX_WAIT_FOR_NEEDED_COPY
                : MAX_WAIT_FOR_SPARE_COPY;
        boolean complete = drives.expected().stream()
                .allMatch(standby -> (isRecorded(standby) && standby.health().isCaughtUp())
                        || now().minus(standby.since()).compareTo(maxWait) > 0);
        // Copies that keep failing, as those of a damaged primary do, are begun on one drive after the other.
        return quorum.isConfirmed()
                && (quorum.isOverdue(now()) || (quorum.isDone() && drives.allHave(record.get())))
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
            return phase == Phase.RUNNING ? INTERVAL_ON_ONE_DISK : INTERVAL;
        }
        return quorum.isDone() || quorum.isOverdue(now()) ? INTERVAL : INTERVAL_IN_CHANGE;
    }

    private void round() throws IOException, InterruptedException {
        if (phase == Phase.CLOSED) {
            return;
        }
        // An unused copy is better than none, so it stays until a current one exists.
        drives.inspect(records.newest(), isSettled() && quorum.commitsWait(), INSPECTION_TIMEOUT);
        beginWithNewDrives();
        Optional<RecoveryRecord> record = records.newest();
        if (record.isPresent()) {
            records.noteWrittenTo(drives.having(record.get()));
            try {
                supervise(record.get(), session.open(this::excuseStandbys));
            } catch (SQLException | DataAccessException e) {
                session.close();
                throw new IOException("cannot ask PostgreSQL about its standbys: " + FailureMessage.of(e), e);
            }
        }
        writeSettings();
    }

    /** Creates the first record when a second disk appears, and a new one if all drives were replaced. */
    private void beginWithNewDrives() throws IOException {
        Optional<RecoveryRecord> own = records.newest();
        if (phase == Phase.RUNNING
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

    private boolean isSettled() {
        return phase == Phase.RUNNING && quorum.isDone();
    }

    /** The standbys could make no progress while the primary was down. */
    private void excuseStandbys() {
        drives.active().forEach(standby -> standby.health().excuse(now()));
    }

    private void supervise(RecoveryRecord record, ControlSession control) throws IOException, InterruptedException {
        if (phase == Phase.AWAITING_STANDBYS
                && !control.allSlots().containsAll(records.recorded().standbys())) {
            // The slots of recorded standbys are never dropped, so this is not the data from which they were copied.
            throw StartCheck.olderThanCopies(options.folder());
        }
        Map<String, Long> flushed = observeStandbys(control);
        drives.maintain(record, control, primary, session.startPosition(), now());
        if (phase == Phase.AWAITING_STANDBYS
                && drives.all().stream().anyMatch(standby -> standby.server().state() == DriveServer.State.AHEAD)) {
            // Later starts must be refused too, even if the drive with this copy is away.
            records.forget();
            throw StartCheck.olderThanCopies(options.folder());
        }
        Quorum wanted = wantedQuorum();
        boolean recordIsCurrent = record.witnesses().equals(drives.witnessesFor(wanted))
                && record.files().equals(files());
        Quorum before = quorum.setting();

        QuorumStep step = quorum.next(
                new QuorumChange.Observation(wanted, records.recorded(), records.proposed(), recordIsCurrent, flushed),
                now());

        logChange(before, quorum.setting());
        take(step, control);
        dropUnusedSlots(control);
        if (isSettled() && !quorum.commitsWait()) {
            drives.replaceUnusedCopy(record, control, primary, now());
        }
    }

    /** Updates the health of the standbys, and returns the durable end of the log on each connected one. */
    private Map<String, Long> observeStandbys(ControlSession control) {
        Map<String, ControlSession.Progress> reported = control.standbys();
        for (StandbyDrive.Copy standby : drives.all()) {
            standby.health()
                    .observe(Optional.ofNullable(reported.get(standby.name())), session.earlierPosition(), now());
            // A replay after a crash may take minutes. The start waits for it, but commits of clients do not.
            boolean preparing = standby.server().isActive() && standby.server().state() != DriveServer.State.RUNNING;
            if (preparing && (phase == Phase.AWAITING_STANDBYS || !isInQuorum(standby))) {
                standby.health().excuse(now());
            }
        }
        session.endRound(control.flushed());
        return reported.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, standby -> standby.getValue().flushed()));
    }

    /** A standby enters the quorum when it has caught up, and leaves it only after a timeout. */
    private Quorum wantedQuorum() {
        return Quorum.of(drives.expected().stream()
                .filter(standby ->
                        (standby.server().isActive() && standby.health().isCaughtUp())
                                || (isInQuorum(standby) && standby.health().isWorthWaitingFor(now())))
                .map(StandbyDrive.Copy::name)
                .collect(Collectors.toSet()));
    }

    private boolean isInQuorum(StandbyDrive.Copy standby) {
        return quorum.setting().standbys().contains(standby.name());
    }

    private static void logChange(Quorum before, Quorum after) {
        if (!after.equals(before)) {
            LOG.atLevel(after.confirmations() < before.confirmations() ? Level.WARN : Level.INFO)
                    .log(
                            "The quorum of the catalogue changes: commits wait for {} of {} copies",
                            after.confirmations(),
                            after.standbys().size());
        }
    }

    private void take(QuorumStep step, ControlSession control) throws IOException, InterruptedException {
        switch (step) {
            case QuorumStep.WriteRecord(Quorum promised) -> {
                records.propose(promised, drives.witnessesFor(promised), files());
                quorum.recordProposed();
            }
            case QuorumStep.Configure _ -> configure(control);
            case QuorumStep.AwaitDrives _ -> {
                if (quorum.isOverdue(now()) && !quorum.isConfirmed()) {
                    throw StartCheck.tooFewDrives(options.folder(), records.witnesses(), "its copies are unavailable");
                }
            }
            case QuorumStep.AwaitStandbys _, QuorumStep.Done _ -> {}
        }
    }

    private void configure(ControlSession control) throws IOException, InterruptedException {
        writeSettings();
        if (hasApplied(quorum.setting(), control)) {
            if (quorum.needsCheckpoint()) {
                control.checkpoint();
            }
            // A new copy ends with a file of the log. A recovery could not tell that from the loss of the next file.
            control.writeToLog();
            quorum.applied(control.flushed());
        } else if (quorum.isOverdue(now())) {
            throw new CommandFailure("PostgreSQL does not apply the value of synchronous_standby_names that the copies"
                    + " of the catalogue need: remove your own value, or correct the error that postgres.log in "
                    + options.folder().postgres() + " shows");
        }
    }

    private void dropUnusedSlots(ControlSession control) {
        Set<String> needed = new HashSet<>(records.recorded().standbys());
        needed.addAll(records.proposed().orElse(Quorum.NONE).standbys());
        needed.addAll(quorum.setting().standbys());
        drives.active().forEach(standby -> needed.add(standby.name()));
        control.dropSlotsExcept(StandbyName.PREFIX, needed);
    }

    /**
     * Returns whether each further commit waits for this quorum. The processes of the server read a changed setting one
     * after the other.
     */
    private static boolean hasApplied(Quorum quorum, ControlSession control) {
        return control.synchronousNames().equals(quorum.setting())
                && control.standbys().entrySet().stream()
                        .allMatch(standby -> standby.getValue().inQuorum()
                                == quorum.standbys().contains(standby.getKey()));
    }

    /** Returns the encrypted files for a record: those of the last record, unless they have changed. */
    private String files() throws IOException {
        Optional<String> recorded = records.newest().map(RecoveryRecord::files);
        if (phase != Phase.RUNNING) {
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
        settings.update(server, quorum.setting());
    }

    private Duration now() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Leaves the servers running without supervision, as if this process had been killed. */
    void abandon() throws InterruptedException {
        task.stop();
        synchronized (this) {
            phase = Phase.CLOSED;
            session.close();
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
