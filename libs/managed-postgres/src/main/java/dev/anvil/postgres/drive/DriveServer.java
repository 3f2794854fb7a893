package dev.anvil.postgres.drive;

import dev.anvil.model.DailyWindow;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.nativecode.Sandbox;
import dev.anvil.postgres.server.BaseBackup;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.Standby;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the {@link Standby} on a drive: it is copied if it is new, started, and checked until it ends. All of this
 * happens on a thread of its own, because its disk may hang.
 */
final class DriveServer {

    /** Its time is that of the last verification of all pages. */
    static final String VERIFIED_FILE = "verified";

    private static final Logger LOG = LoggerFactory.getLogger(DriveServer.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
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
    private volatile String copyProgress = "nothing is copied yet";
    private volatile Optional<ProcessHandle> process = Optional.empty();

    DriveServer(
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

    /** Returns what the server does before it connects to the primary, or an empty text. */
    String progress() {
        return switch (state) {
            case COPYING -> "it is being created: " + copyProgress;
            case STARTING -> "it is still starting";
            case RUNNING, ENDED, FAILED, AHEAD -> "";
        };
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
            Standby.Upstream upstream = new Standby.Upstream(primary.port(), name(), name(), RETRY_INTERVAL);
            Standby standby =
                    start(server, origin instanceof Origin.NewCopy ? Optional.of(upstream) : Optional.empty());
            if (origin instanceof Origin.Existing(long maxPosition)) {
                long end = endOfLog(standby, server);
                if (end > maxPosition || LogComparison.differsBefore(end, folder, primaryFolder)) {
                    LOG.error("A copy of the catalogue is newer than its primary: {}", folder.root());
                    state = State.AHEAD;
                    return;
                }
                standby.follow(upstream);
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
        var _ = tools.stop();
        Standby.copy(
                primary,
                tools,
                inPlace ? this::deleteEarlierCopy : () -> {},
                Map.of(StandbyName.FILE, name()),
                progress -> {
                    copyProgress = progress;
                    LOG.info("Creating a copy of the catalogue: {}: {}", folder.root(), progress);
                });
        DurableFile.write(folder.root().resolve(VERIFIED_FILE), "");
    }

    private void deleteEarlierCopy() throws IOException, SQLException {
        // A damaged primary cannot be copied, and the earlier copy would be needed to recover from that.
        BaseBackup.verify(primary, OptionalInt.empty());
        LOG.warn("An outdated copy of the catalogue is deleted to make room for a new one: {}", folder.root());
        folder.deleteData();
    }

    private Standby start(LocalServer server, Optional<Standby.Upstream> upstream)
            throws IOException, InterruptedException {
        var _ = tools.stop();
        PostgresConfigurationFiles.generate(folder);
        if (!Sandbox.isAvailable()) {
            LOG.warn("A copy of the catalogue has no sandbox, because the kernel lacks Landlock: {}", folder.root());
        }
        Standby standby = new Standby(
                tools.sandboxed(List.of(server.port(), primary.port()), Optional.empty()),
                this::writeSettings,
                upstream,
                ownSettings(server));
        process = Optional.of(standby.process());
        return standby;
    }

    /** Returns the settings in which a copy differs from the primary. */
    static List<String> ownSettings(LocalServer server) {
        return List.of(
                "port=" + server.port(),
                "shared_buffers=32MB",
                // The log must fit into the reserve of a full drive.
                "max_wal_size=64MB",
                "min_wal_size=32MB",
                // The sandbox has no access to /dev/shm, where the primary has its memory.
                "dynamic_shared_memory_type=sysv",
                "archive_mode=off");
    }

    private void writeSettings(String lines) throws IOException {
        DurableFile.write(
                folder.settings(), """
                # Generated at every start of this standby.
                %s
                %s
                log_line_prefix = '%%m [%%p] %s '
                %s""".formatted(EmbeddedPostgres.COMMON_SETTINGS, inheritedSettings, name, lines));
    }

    private static long endOfLog(Standby standby, LocalServer server)
            throws IOException, SQLException, InterruptedException {
        try (ControlSession session = new ControlSession(server)) {
            standby.awaitEndOfLog(session);
            return session.replayed();
        }
    }

    private void watch(LocalServer server) throws IOException, SQLException, InterruptedException {
        Path verified = folder.root().resolve(VERIFIED_FILE);
        while (!stopping && folder.process().isPresent()) {
            Instant last = Instant.ofEpochMilli(verified.toFile().lastModified());
            Instant now = Instant.now();
            if (Duration.between(last, now).abs().compareTo(DailyWindow.LOCAL.maxAge(now, VERIFY_INTERVAL)) > 0) {
                BaseBackup.verify(server, OptionalInt.of(VERIFY_KIBIBYTES_PER_SECOND));
                DurableFile.write(verified, "");
                // If the file system had another clock, the next verification would be due at once.
                Files.setLastModifiedTime(verified, FileTime.from(Instant.now()));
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
