package dev.anvil.postgres.drive;

import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.server.BaseBackup;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * One run of a standby: it is copied if it is new, started, and checked until it ends. All of this happens on a thread
 * of its own, because its disk may hang.
 */
final class StandbyServer {
    static final String SIGNAL_FILE = "standby.signal";

    /** Its time is that of the last verification of all pages. */
    static final String VERIFIED_FILE = "verified";

    private static final Logger LOG = LoggerFactory.getLogger(StandbyServer.class);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration VERIFY_INTERVAL = Duration.ofDays(7);
    private static final int VERIFY_KIBIBYTES_PER_SECOND = 16 << 10;

    enum State {
        COPYING,
        STARTING,
        RUNNING,
        /** The process has ended, and can be started again. */
        ENDED,
        /** The copy is of no use. */
        FAILED,
        /** The copy has commits that the primary lacks. It was not connected, which would have overwritten them. */
        AHEAD
    }

    sealed interface Origin {
        /** A copy whose log must not reach beyond the position. */
        record Existing(long maxPosition) implements Origin {}

        /** An earlier copy stays until the new one is complete, unless it is replaced in place. */
        record NewCopy(boolean inPlace) implements Origin {}
    }

    private final StandbyName name;
    private final PostgresTools tools;
    private final PostgresFolder folder;
    private final PostgresFolder primaryFolder;
    private final LocalServer primary;
    private final String inheritedSettings;
    private final Thread thread;
    private volatile State state;
    private volatile boolean stopping;
    private volatile Optional<ProcessHandle> process = Optional.empty();

    StandbyServer(
            StandbyName name,
            PostgresTools tools,
            PostgresFolder primaryFolder,
            LocalServer primary,
            String inheritedSettings,
            Origin origin) {
        this.name = name;
        this.tools = tools;
        this.folder = tools.folder();
        this.primaryFolder = primaryFolder;
        this.primary = primary;
        this.inheritedSettings = inheritedSettings;
        this.state = origin instanceof Origin.Existing ? State.STARTING : State.COPYING;
        this.thread = Thread.ofPlatform().daemon().name("standby").start(() -> run(origin));
    }

    String name() {
        return name.toString();
    }

    State state() {
        return state;
    }

    /** Returns whether the server runs or is on its way to. */
    boolean isActive() {
        return !stopping
                && EnumSet.of(State.COPYING, State.STARTING, State.RUNNING).contains(state);
    }

    /** Returns whether the folder is free again. */
    boolean hasEnded() {
        return !thread.isAlive();
    }

    private void run(Origin origin) {
        try {
            if (origin instanceof Origin.NewCopy(boolean inPlace)) {
                copy(inPlace);
            }
            state = State.STARTING;
            LocalServer server = LocalServer.onFreePort(primary.password());
            start(server, origin instanceof Origin.NewCopy);
            if (origin instanceof Origin.Existing(long maxPosition)) {
                long end = endOfLog(server);
                if (end > maxPosition || LogComparison.differsBefore(end, folder, primaryFolder)) {
                    LOG.error("A copy of the catalogue is newer than its primary: {}", folder.root());
                    state = State.AHEAD;
                    return;
                }
                configure(true);
                tools.reload();
            }
            state = State.RUNNING;
            watch(server);
            state = State.ENDED;
        } catch (IOException | SQLException | InterruptedException | RuntimeException e) {
            if (!stopping) {
                LOG.error("A copy of the catalogue has failed: {}: {}", folder.root(), FailureMessage.of(e));
            }
            state = stopping ? State.ENDED : State.FAILED;
        } finally {
            endProcess();
        }
    }

    private void copy(boolean inPlace) throws IOException, SQLException, InterruptedException {
        LOG.info("Creating a copy of the catalogue: {}", folder.root());
        var _ = tools.stop();
        FileSystemUtils.deleteRecursively(folder.unfinished());
        if (inPlace) {
            // A damaged primary cannot be copied, and the earlier copy would be needed to recover from that.
            BaseBackup.verify(primary, OptionalInt.empty());
            LOG.warn("An outdated copy of the catalogue is deleted to make room for a new one: {}", folder.root());
            tools.deleteData();
        }
        try {
            PostgresFolder.createPrivate(folder.unfinished());
            BaseBackup.copy(primary, folder.unfinished());
            Files.writeString(folder.unfinished().resolve(StandbyName.FILE), name.toString());
            tools.finishData();
        } finally {
            FileSystemUtils.deleteRecursively(folder.unfinished());
        }
        DurableFile.write(folder.root().resolve(VERIFIED_FILE), "");
    }

    private void start(LocalServer server, boolean connected) throws IOException, InterruptedException {
        var _ = tools.stop();
        PostgresConfigurationFiles.generate(folder);
        DurableFile.write(folder.data().resolve(SIGNAL_FILE), "");
        configure(connected);
        tools.start(START_TIMEOUT, ownSettings(server).toArray(String[]::new));
        process = folder.process();
    }

    /** Returns the settings in which a copy differs from the primary. */
    static List<String> ownSettings(LocalServer server) {
        return List.of(
                "port=" + server.port(),
                "listen_addresses=" + EmbeddedPostgres.LOCALHOST,
                "shared_buffers=32MB",
                "max_wal_size=256MB",
                "min_wal_size=32MB",
                "archive_mode=off");
    }

    private void configure(boolean connected) throws IOException {
        String connection = "host=%s port=%d user=%s sslmode=disable require_auth=scram-sha-256 application_name=%s"
                .formatted(EmbeddedPostgres.LOCALHOST, primary.port(), EmbeddedPostgres.USER, name);
        DurableFile.write(folder.settings(), """
                # Generated at every start of this standby.
                %1$s
                %4$s
                primary_conninfo = '%2$s'
                primary_slot_name = '%3$s'
                wal_retrieve_retry_interval = 1s
                wal_receiver_status_interval = 1s
                log_line_prefix = '%%m [%%p] %3$s '
                """.formatted(
                        EmbeddedPostgres.COMMON_SETTINGS, connected ? connection : "", name, inheritedSettings));
    }

    /** A standby accepts sessions before it has replayed its own log, and waits in this state when it has. */
    private long endOfLog(LocalServer server) throws IOException, SQLException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            Optional<String> end = server.query("""
                    select pg_last_wal_replay_lsn() - '0/0' from pg_stat_activity
                    where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval'""");
            if (end.isPresent()) {
                return Long.parseLong(end.get());
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException("the replay of its log did not end within " + START_TIMEOUT.toMinutes() + " minutes");
    }

    private void watch(LocalServer server) throws IOException, SQLException, InterruptedException {
        Path verified = folder.root().resolve(VERIFIED_FILE);
        while (!stopping && folder.process().isPresent()) {
            Instant last = Instant.ofEpochMilli(verified.toFile().lastModified());
            if (Duration.between(last, Instant.now()).abs().compareTo(VERIFY_INTERVAL) > 0) {
                BaseBackup.verify(server, OptionalInt.of(VERIFY_KIBIBYTES_PER_SECOND));
                DurableFile.write(verified, "");
            }
            Thread.sleep(CHECK_INTERVAL);
        }
        if (!stopping) {
            LOG.warn("The server of a copy of the catalogue has ended: {}, see {}", folder.root(), folder.log());
        }
    }

    private void endProcess() {
        synchronized (this) {
            stopping = true;
            boolean _ = Thread.interrupted();
        }
        try {
            Optional<ProcessHandle> server = process.isPresent() ? process : folder.process();
            if (server.isPresent() && server.get().destroy() && !PostgresTools.awaitEnd(server.get(), STOP_TIMEOUT)) {
                PostgresTools.kill(server.get());
            }
        } catch (IOException | InterruptedException e) {
            LOG.warn("Cannot stop the server of a copy of the catalogue: {}", folder.root(), e);
        }
    }

    /** Does not wait, and does not touch the disk. */
    synchronized void stop() {
        if (!stopping) {
            stopping = true;
            thread.interrupt();
        }
    }

    void awaitStop() throws InterruptedException {
        if (!thread.join(STOP_TIMEOUT)) {
            process.ifPresent(PostgresTools::kill);
        }
    }
}
