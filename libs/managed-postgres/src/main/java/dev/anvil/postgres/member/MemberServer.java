package dev.anvil.postgres.member;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.FailoverStep;
import dev.anvil.failover.LogPosition;
import dev.anvil.failover.Roster;
import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.BaseBackup;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.MemberPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.StandbySettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/** Takes the steps that concern the PostgreSQL server of this node. One thread does so, unless a method says more. */
final class MemberServer {
    private static final Logger LOG = LoggerFactory.getLogger(MemberServer.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration REPLAY_TIMEOUT = Duration.ofHours(1);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIME_FOR_DELAYED_REQUESTS = Duration.ofSeconds(1);
    private static final long HEADROOM_BYTES = 128L << 20;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /**
     * All members have this {@code application_name}, so the setting of the primary need not follow the roster. Which
     * nodes can confirm commits is decided where their connections arrive.
     */
    private static final String CONFIRMING = "member";

    /** The kept log lets a standby that was behind follow a new primary, which had no slot for it. */
    private static final String DISCONNECTED = "wal_keep_size = 128MB\nwal_receiver_status_interval = 1s\n";

    record Progress(long endOfLog, Map<String, Long> standbys) {}

    private final PostgresFolder folder;
    private final PostgresTools tools;
    private final String password;

    /** The server of the single member is started and configured elsewhere. */
    private Optional<SinglePrimary> single;

    private @Nullable MemberPostgres postgres;
    private volatile LocalServer address;
    private @Nullable MemberSession session;
    private StandbySettings settings = ofStandby(DISCONNECTED);
    private boolean promoted;
    private long replayed;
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
        // If not, it must forget that timeline, or it could follow no other.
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
            settings = ofStandby(DISCONNECTED);
            address = LocalServer.onFreePort(password);
            postgres = new MemberPostgres(tools, address.port(), settings);
        }
        configure(ofStandby(DISCONNECTED));
        await(session()::waitsForLog, "the replay of the log");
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
    void copy(int upstreamPort, boolean mayDeleteFirst) throws IOException, SQLException, InterruptedException {
        // The old data must confirm nothing, because its log is not a part of the primary's.
        kill();
        FileSystemUtils.deleteRecursively(folder.unfinished());
        LocalServer primary = new LocalServer(upstreamPort, password);
        requireRoom(primary, mayDeleteFirst);
        try {
            PostgresFolder.createPrivate(folder.unfinished());
            BaseBackup.copy(primary, folder.unfinished());
            tools.finishData();
        } finally {
            FileSystemUtils.deleteRecursively(folder.unfinished());
        }
    }

    private void requireRoom(LocalServer primary, boolean mayDeleteData) throws IOException, SQLException {
        long needed;
        try (MemberSession onPrimary = new MemberSession(primary)) {
            needed = onPrimary.databaseBytes() + HEADROOM_BYTES;
        }
        FileStore disk = Files.getFileStore(folder.root());
        if (mayDeleteData && disk.getUsableSpace() < needed) {
            tools.deleteData();
        }
        if (disk.getUsableSpace() < needed) {
            throw new IOException("the disk of its data folder has no room for a copy of the catalogue");
        }
    }

    /** Returns whether the standby makes progress. The primary writes to its log every few seconds. */
    boolean follow(String id, boolean confirms, int upstreamPort)
            throws IOException, SQLException, InterruptedException {
        configure(ofStandby(DISCONNECTED
                + """
                primary_conninfo = 'host=%s port=%d user=%s sslmode=disable require_auth=scram-sha-256 application_name=%s'
                primary_slot_name = '%s'
                wal_retrieve_retry_interval = 200ms
                """.formatted(
                                EmbeddedPostgres.LOCALHOST,
                                upstreamPort,
                                EmbeddedPostgres.USER,
                                confirms ? CONFIRMING : "learner",
                                MemberSession.slot(id))));
        long before = replayed;
        replayed = session().replayed();
        return replayed > before;
    }

    /** Returns where the new timeline leaves the earlier ones. */
    List<LogPosition> promote(int timeline, Roster roster) throws IOException, SQLException, InterruptedException {
        promoted = true;
        TimelineFiles.of(folder).skipTo(timeline);
        session().beginPromotion();
        await(session()::isPrimary, "the promotion");
        int actual = address.timeline();
        if (actual != timeline) {
            throw new IOException("PostgreSQL has chosen timeline " + actual + " instead of " + timeline);
        }
        session().keepLogFor(standbysOf(roster));
        session().writeToLog();
        return TimelineFiles.of(folder).forks(timeline);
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
            configure(new StandbySettings(quorumOf(step.confirmations()), location, false, DISCONNECTED));
        }
        List<String> standbys = standbysOf(step.roster());
        if (!settings.equals(before)
                || System.nanoTime() - probedNanos > PROBE_INTERVAL.toNanos()
                || !standbys.equals(slots)) {
            session().keepLogFor(standbys);
            slots = standbys;
            if (!standbys.isEmpty()) {
                session().writeToLog();
            }
            probedNanos = System.nanoTime();
        }
        return new Progress(session().flushed(), session().standbys());
    }

    private static List<String> standbysOf(Roster roster) {
        return roster.listed().stream()
                .map(CatalogueMember::id)
                .filter(id -> !roster.isPrimary(id))
                .toList();
    }

    /**
     * Does the slow parts of a handover while the primary still serves. A standby that changes to another primary
     * receives the current segment of the log twice more, so that segment should be nearly empty. A full disk has no
     * room for a new one.
     */
    void checkpoint() throws SQLException, InterruptedException {
        session().checkpoint();
        if (isFull()) {
            return;
        }
        session().beginSegment();
        long end = session().flushed();
        long deadline = System.nanoTime() + HANDOVER_TIMEOUT.toNanos();
        while (session().standbys().values().stream().anyMatch(flushed -> flushed < end)
                && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_INTERVAL);
        }
        // The requests that have waited for the rest of the segment should not wait for the handover too.
        Thread.sleep(TIME_FOR_DELAYED_REQUESTS);
        session().checkpoint();
    }

    void stopPrimary() throws IOException, InterruptedException {
        stop(HANDOVER_TIMEOUT);
    }

    /** The other members have everything that this one had. */
    void deleteData() throws IOException, InterruptedException {
        kill();
        tools.deleteData();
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

    /** After a failed step, the state of the server is unknown. */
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

    /** Standbys have the quorum too, so that the first commit after a promotion waits. */
    private static StandbySettings ofStandby(String upstream) {
        return new StandbySettings(quorumOf(1), "", false, upstream);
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

    private static void await(BooleanSupplier condition, String activity) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + REPLAY_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(activity + " did not end within " + REPLAY_TIMEOUT.toMinutes() + " minutes");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private MemberSession session() throws SQLException {
        if (session == null) {
            session = new MemberSession(address);
        }
        return session;
    }

    private void closeSession() {
        try (MemberSession _ = session) {
            session = null;
        } catch (SQLException e) {
            LOG.debug("The session with PostgreSQL had ended already", e);
        }
    }
}
