package dev.anvil.postgres.member;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.FailoverStep;
import dev.anvil.failover.LogPosition;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftRegister;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.member.CatalogueNodeStart.SinglePrimary;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresRewind;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.Standby;
import dev.anvil.postgres.server.StandbyHealth;
import dev.anvil.postgres.server.StandbySettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Carries out the {@link FailoverStep}s on the PostgreSQL server of this node. {@code Failover} chooses the steps, and
 * {@link CatalogueNode} calls the methods of this class for them.
 *
 * <p>The server is in one of these states:
 *
 * <ul>
 *   <li><b>Single.</b> This node has the only catalogue. Other code starts and configures that server, and this class
 *       supervises it until it retires.
 *   <li><b>Stopped.</b> A copy, a rewind and a failed step end here, and {@link #readLog} starts the server again.
 *   <li><b>Standby.</b> The server of a member always starts as a standby, on a free port. It receives no log until
 *       {@link #follow} connects it to the primary.
 *   <li><b>Primary,</b> after {@link #promote}. The server never goes back: {@link #readLog} kills it, and starts a
 *       standby.
 * </ul>
 *
 * <p>After a failed step, the caller kills the server with {@link #reset}. Every step must therefore leave files from
 * which the next start or copy can recover.
 *
 * <p>Only the thread of the steps uses this class, except for the methods that are marked as thread-safe.
 */
final class MemberServer {
    private static final Logger LOG = LoggerFactory.getLogger(MemberServer.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    /** Only a write reveals a hanging disk, so every regular supervision writes. Any delay prolongs the outage. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    static final Duration MAX_WAIT_FOR_STANDBYS = Duration.ofSeconds(3);
    static final Duration TIME_FOR_DELAYED_REQUESTS = Duration.ofSeconds(1);
    private static final long HEADROOM_BYTES = 128L << 20;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CLEAN_STOP_TIMEOUT = Duration.ofMinutes(30);

    /**
     * All members have this {@code application_name}, so the setting of the primary need not follow the roster. Which
     * nodes can confirm commits is decided where their connections arrive.
     */
    private static final String CONFIRMING = "member";

    private static final String SLOT_PREFIX = "member_";

    /**
     * This replication slot keeps the log from the last replicated checkpoint on. A rewind reads the log back to there,
     * and a primary that is cut off would otherwise remove it.
     */
    private static final String REWIND_SLOT = SLOT_PREFIX + "rewind";

    /**
     * The settings of a standby already demand a quorum, so that the first commit after its promotion waits for a
     * confirmation.
     */
    private static final StandbySettings BEFORE_PROMOTION = new StandbySettings(quorumOf(1), "", false, false);

    /** @param forks where the new timeline leaves the earlier ones */
    record Promotion(List<LogPosition> forks, boolean wroteBuffers) {}

    record Progress(long endOfLog, Map<String, Long> standbys) {}

    private final PostgresFolder folder;
    private final PostgresTools tools;
    private final String password;

    /**
     * The server while this node is the single member. {@link CatalogueNodeStart.SingleStart} starts and configures it.
     */
    private Optional<SinglePrimary> single;

    private @Nullable MemberPostgres postgres;
    private volatile LocalServer address;
    private @Nullable ControlSession session;
    private StandbySettings settings = BEFORE_PROMOTION;
    private boolean promoted;
    private boolean following;
    private StandbyHealth health = new StandbyHealth(now());
    private long probedNanos = System.nanoTime();
    private List<String> slots = List.of();

    MemberServer(
            PostgresFolder folder, Map<String, String> environment, String password, Optional<SinglePrimary> single)
            throws IOException, InterruptedException {
        this.folder = folder;
        this.tools = PostgresTools.of(folder, environment).forStandby(folder, password);
        this.password = password;
        this.single = single;
        this.address = single.map(SinglePrimary::address).orElse(new LocalServer(0, password));
        if (single.isEmpty()) {
            kill();
        }
    }

    /** Thread-safe. */
    int port() {
        return address.port();
    }

    boolean isFull() {
        return postgres != null && postgres.isFull();
    }

    /** Returns empty if this node has no data. */
    Optional<LogPosition> readLog() throws IOException, SQLException, InterruptedException {
        if (promoted) {
            kill();
        }
        if (Files.notExists(folder.data())) {
            return Optional.empty();
        }
        LogPosition end = endOfLog();
        List<Path> unused = TimelineFiles.of(folder).after(end.timeline());
        if (unused.isEmpty()) {
            return Optional.of(end);
        }
        // The standby was about to follow a later timeline. Only a new start shows whether it has received any of it.
        stop(STOP_TIMEOUT);
        unused = TimelineFiles.of(folder).after(endOfLog().timeline());
        // A standby that has received nothing of that timeline must forget it, or it could follow no other.
        stop(STOP_TIMEOUT);
        for (Path file : unused.reversed()) {
            DurableFile.delete(file);
        }
        return Optional.of(endOfLog());
    }

    private LogPosition endOfLog() throws IOException, SQLException, InterruptedException {
        if (postgres == null || folder.process().isEmpty()) {
            kill();
            TimelineFiles.of(folder).deleteSkippedAtEnd();
            settings = BEFORE_PROMOTION;
            address = LocalServer.onFreePort(password);
            postgres = new MemberPostgres(tools, address.port(), settings);
        }
        standby().awaitEndOfLog(session());
        following = false;
        return new LogPosition(address.timeline(), session().received());
    }

    /** Replaces the server of the member by that of a single one, unless an earlier attempt has done so. */
    SinglePrimary becomeSingle(CatalogueNodeStart.SingleStart start) throws IOException, InterruptedException {
        if (single.isEmpty()) {
            stopPrimary();
            single = Optional.of(start.run());
            address = single.get().address();
        }
        return single.get();
    }

    void retireSinglePrimary() throws IOException, InterruptedException {
        if (single.isPresent()) {
            closeSession();
            single.get().retire();
            single = Optional.empty();
        }
    }

    /** @param upstreamPort leads to the primary */
    void copy(String id, int upstreamPort, boolean mayDeleteFirst, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        // The old data must confirm nothing, because its log is not a part of the primary's.
        kill();
        LocalServer primary = new LocalServer(upstreamPort, password);
        try (ControlSession onPrimary = new ControlSession(primary)) {
            // After a long absence, the member's own slot may be close to its limit.
            onPrimary.keepLogForCopy();
            onPrimary.advanceToCopy(slot(id));
            Standby.copy(primary, tools, () -> requireFreeSpace(onPrimary, mayDeleteFirst), Map.of(), progress);
        }
        // The log of the former data may have been longer.
        health = new StandbyHealth(now());
    }

    boolean canRewind() {
        return tools.has(PostgresRewind.PROGRAM);
    }

    void rewind(int upstreamPort) throws IOException, SQLException, InterruptedException {
        // pg_rewind needs a clean shutdown, however many buffers that has to write.
        stop(CLEAN_STOP_TIMEOUT);
        health = new StandbyHealth(now());
        PostgresRewind.run(new LocalServer(upstreamPort, password), tools);
    }

    private void requireFreeSpace(ControlSession onPrimary, boolean mayDeleteData) throws IOException {
        long needed = onPrimary.databaseBytes() + HEADROOM_BYTES;
        FileStore disk = Files.getFileStore(folder.root());
        // The copy also receives the log that is written meanwhile, whose size is not known yet.
        if (mayDeleteData && disk.getUsableSpace() < 2 * needed) {
            tools.folder().deleteData();
        }
        if (disk.getUsableSpace() < needed) {
            throw new IOException("the disk of its data folder has no room for a copy of the catalogue");
        }
    }

    /** Returns whether the standby makes progress. The primary writes to its log every few seconds. */
    boolean follow(String id, boolean confirms, int upstreamPort)
            throws IOException, SQLException, InterruptedException {
        standby()
                .follow(new Standby.Upstream(
                        upstreamPort, slot(id), confirms ? CONFIRMING : "learner", RETRY_INTERVAL));
        if (!following) {
            following = true;
            health.excuse(now());
        }
        boolean makesProgress = health.observe(session().received(), session().replayed(), now());
        if (health.isStuck(now())) {
            throw new IOException("its PostgreSQL makes no progress, and is restarted");
        }
        return makesProgress;
    }

    /** A standby keeps the log for members that are behind or away, so that they can follow it after a failover. */
    void keepLogFor(List<String> ids) throws IOException, SQLException, InterruptedException {
        List<String> wanted =
                isFull() ? List.of() : ids.stream().map(MemberServer::slot).toList();
        if (slots.isEmpty() && wanted.isEmpty()) {
            return;
        }
        if (slots.isEmpty()) {
            // The limit for slots follows the free space at the time when the settings are written.
            Objects.requireNonNull(postgres).configure(settings);
        }
        try {
            session().keepLogFor(SLOT_PREFIX, wanted);
            slots = wanted;
        } catch (DataAccessException e) {
            // Commits may depend on this standby alone, so it must not be restarted. The next step tries again.
            if (wanted.isEmpty() || wanted.equals(slots)) {
                LOG.debug("The replication slots of this standby cannot be updated", e);
            } else {
                LOG.warn("This standby cannot keep the log for members that are behind: {}", FailureMessage.of(e));
                slots = wanted;
            }
        }
    }

    /** Asks the primary about a standby that has run out of log, and has received nothing for a while. */
    boolean needsRemovedLog(int upstreamPort) throws SQLException {
        if (health.isWorthWaitingFor(now()) || !session().waitsForLog()) {
            return false;
        }
        long needed = session().replayed();
        try (ControlSession primary = new ControlSession(new LocalServer(upstreamPort, password))) {
            return !primary.hasLogFrom(needed);
        } catch (SQLException | DataAccessException e) {
            LOG.debug("The primary does not say which log it has, and will be asked again", e);
            return false;
        }
    }

    Promotion promote(int timeline, Roster roster) throws IOException, SQLException, InterruptedException {
        promoted = true;
        // The slots are created before the promotion, so that they begin at a checkpoint before the fork. A rewound
        // member replays from there.
        session().keepLogFor(SLOT_PREFIX, slotsFor(roster));
        TimelineFiles.of(folder).skipTo(timeline);
        boolean wroteBuffers = standby().promote(session());
        int actual = address.timeline();
        if (actual != timeline) {
            throw new IOException("PostgreSQL has chosen timeline " + actual + " instead of " + timeline);
        }
        session().writeToLog();
        return new Promotion(TimelineFiles.of(folder).forks(timeline), wroteBuffers);
    }

    boolean hasReplayedCheckpoint(int timeline) throws SQLException {
        return session().hasReplayedCheckpoint(timeline);
    }

    Progress supervise(FailoverStep.Supervise step, String location)
            throws IOException, SQLException, InterruptedException {
        StandbySettings before = settings;
        if (single.isEmpty()) {
            String names = session().synchronousNames();
            if (!names.equals(quorumOf(1)) && !names.equals(quorumOf(2))) {
                throw new IOException(
                        "synchronous_standby_names is overridden in " + folder.data() + ": remove your value");
            }
            configure(new StandbySettings(quorumOf(step.confirmations()), location, false, false));
        }
        List<String> wanted = slotsFor(step.roster());
        if (!settings.equals(before)
                || System.nanoTime() - probedNanos > PROBE_INTERVAL.toNanos()
                || !wanted.equals(slots)) {
            session().keepLogFor(SLOT_PREFIX, wanted);
            slots = wanted;
            if (!wanted.isEmpty()) {
                session().writeToLog();
                session().advanceToReplicatedCheckpoint(REWIND_SLOT);
            }
            probedNanos = System.nanoTime();
        }
        return new Progress(session().flushed(), flushedByStandbys());
    }

    /** Returns the durable position of each connected standby that has reported one, by its id. */
    private Map<String, Long> flushedByStandbys() throws SQLException {
        Map<String, Long> flushed = new HashMap<>();
        session().standbys().forEach((slot, progress) -> {
            if (slot.startsWith(SLOT_PREFIX) && progress.flushed() > 0) {
                flushed.put(slot.substring(SLOT_PREFIX.length()), progress.flushed());
            }
        });
        return flushed;
    }

    static String slot(String id) {
        return SLOT_PREFIX + id;
    }

    private static List<String> slotsFor(Roster roster) {
        Stream<String> standbys = roster.listed().stream()
                .map(CatalogueMember::id)
                .filter(id -> !roster.isPrimary(id))
                .map(MemberServer::slot);
        return (roster.hasFailover() ? Stream.concat(standbys, Stream.of(REWIND_SLOT)) : standbys).toList();
    }

    /**
     * Does the slow parts of a handover while the primary still serves. A standby that changes to another primary
     * receives the current segment of the log twice more, so that segment should be nearly empty.
     */
    void checkpoint() throws IOException, SQLException, InterruptedException {
        session().checkpoint();
        if (postgres != null && !postgres.hasRoomForSegment()) {
            return;
        }
        session().ensureNearlyEmptySegment();
        long end = session().flushed();
        long deadline = System.nanoTime() + MAX_WAIT_FOR_STANDBYS.toNanos();
        // The standbys would otherwise receive and replay their backlog during the pause.
        while (!session().standbys().values().stream().allMatch(standby -> standby.hasReached(end))
                && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_INTERVAL);
        }
        // The requests that have waited for the rest of the segment should not wait for the handover too.
        Thread.sleep(TIME_FOR_DELAYED_REQUESTS);
        session().checkpoint();
    }

    void stopPrimary() throws IOException, InterruptedException {
        stop(MAX_WAIT_FOR_STANDBYS);
    }

    /** Deletes the data of this node. The caller knows that the other members have all of its commits. */
    void deleteData() throws IOException, InterruptedException {
        kill();
        tools.folder().deleteData();
    }

    /** Keeps data that may have commits which the present catalogue lacks. */
    void setDataAside() throws IOException, InterruptedException {
        kill();
        if (Files.exists(folder.data())) {
            Path aside = folder.root().resolve("data.before-" + Instant.now().getEpochSecond());
            DurableFile.move(folder.data(), aside);
            LOG.warn("The cluster does not use the catalogue of this node; delete it after the next backup: {}", aside);
        }
    }

    /** Frees the reserved disk space if the disk is too full for Raft, so that this member can vote. Thread-safe. */
    void makeRoomForElection() throws IOException {
        if (folder.root().toFile().getUsableSpace() < RaftRegister.MIN_FREE_BYTES) {
            EmbeddedPostgres.makeRoomForStart(folder.root());
        }
    }

    /** Kills the server, because its state is unknown after a failed step. */
    void reset() {
        closeSession();
        MemberPostgres running = postgres;
        postgres = null;
        if (running != null) {
            running.kill();
        }
    }

    void stop() throws IOException, InterruptedException {
        closeSession();
        if (single.isEmpty()) {
            stop(STOP_TIMEOUT);
        }
    }

    private void stop(Duration limit) throws IOException, InterruptedException {
        closeSession();
        MemberPostgres running = postgres;
        if (running != null) {
            running.stop(limit);
        }
        kill();
    }

    private void kill() throws IOException, InterruptedException {
        reset();
        MemberPostgres.killAny(folder);
        promoted = false;
    }

    private static String quorumOf(int confirmations) {
        return "ANY " + confirmations + " (" + CONFIRMING + ")";
    }

    private void configure(StandbySettings wanted) throws IOException, InterruptedException {
        if (!wanted.equals(settings)) {
            Objects.requireNonNull(postgres).configure(wanted);
            settings = wanted;
        }
    }

    private Standby standby() {
        return Objects.requireNonNull(postgres).standby();
    }

    private static Duration now() {
        return Duration.ofNanos(System.nanoTime());
    }

    private ControlSession session() throws SQLException {
        if (session == null) {
            session = new ControlSession(address);
        }
        return session;
    }

    private void closeSession() {
        try (ControlSession _ = session) {
            session = null;
        } catch (SQLException e) {
            LOG.debug("The session with PostgreSQL had ended already", e);
        }
    }
}
