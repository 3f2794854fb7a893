package dev.anvil.postgres.server;

import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.util.FileSystemUtils;

/**
 * One run of a server that replays the log of a primary, on a drive or as a member. Its owner decides when it is copied
 * and connected, and whether commits wait for it. One thread at a time changes it.
 * <pre>
 *   copy → start → await the end of its own log → (the owner compares the logs) → follow
 * </pre>
 */
public final class Standby {
    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);

    /** Clients wait meanwhile, and a slow disk could need minutes. */
    private static final Duration RESTARTPOINT_TIMEOUT = Duration.ofSeconds(5);

    /** A replay has no deadline while it advances, and is given up when it has stood still for this long. */
    private static final Duration REPLAY_TIMEOUT = Duration.ofHours(1);

    /** A short wait is a part of a failover, and a long one should not keep the server busy. */
    private static final long MIN_POLL_MILLIS = 10;

    private static final long MAX_POLL_MILLIS = 100;
    private static final int POLLS_PER_WAITED_TIME = 100;

    /**
     * The connection to the primary. The password is in the environment of the server.
     *
     * @param port on this machine
     * @param name decides whether the standby counts for {@code synchronous_standby_names}
     * @param retry the pause after a failed connection
     */
    public record Upstream(int port, String slot, String name, Duration retry) {
        private String settings() {
            return """
                    primary_conninfo = '%s application_name=%s'
                    primary_slot_name = '%s'
                    wal_retrieve_retry_interval = %dms
                    # Follows each checkpoint of the primary soon. After a failover, pg_rewind fetches all older log.
                    checkpoint_timeout = 30s
                    """.formatted(LocalServer.connectionString(port), name, slot, retry.toMillis());
        }
    }

    /** Writes the settings file durably, with the settings of the owner and these lines. */
    public interface SettingsWriter {
        void write(String lines) throws IOException;
    }

    /** Checks the space for a copy, and may delete the earlier one. */
    public interface SpaceCheck {
        void run() throws IOException, SQLException;
    }

    private final PostgresTools tools;
    private final SettingsWriter settings;
    private final ProcessHandle process;
    private Optional<Upstream> upstream;

    /**
     * Returns when the server accepts connections. It may not have replayed its whole log by then.
     *
     * @param upstream empty unless the log is known to be a part of the primary's
     * @param overrides see {@link PostgresTools#start}
     */
    public Standby(PostgresTools tools, SettingsWriter settings, Optional<Upstream> upstream, List<String> overrides)
            throws IOException, InterruptedException {
        this.tools = tools;
        this.settings = settings;
        this.upstream = upstream;
        PostgresFolder folder = tools.folder();
        DurableFile.write(folder.data().resolve("standby.signal"), "");
        settings.write(linesFor(upstream));
        tools.start(REPLAY_TIMEOUT, overrides.toArray(String[]::new));
        this.process = folder.process().orElseThrow(() -> new IOException("PostgreSQL has ended, see " + folder.log()));
    }

    /**
     * Replaces the data of a stopped server by a copy of the primary, once that is complete and durable.
     *
     * @param addedFiles their contents by their names; they appear together with the data
     */
    public static void copy(
            LocalServer primary,
            PostgresTools target,
            SpaceCheck spaceCheck,
            Map<String, String> addedFiles,
            Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        Path unfinished = target.folder().unfinished();
        FileSystemUtils.deleteRecursively(unfinished);
        spaceCheck.run();
        try {
            PostgresFolder.createPrivate(unfinished);
            BaseBackup.copy(primary, unfinished, progress);
            for (Map.Entry<String, String> file : addedFiles.entrySet()) {
                Files.writeString(unfinished.resolve(file.getKey()), file.getValue());
            }
            target.finishData();
        } finally {
            FileSystemUtils.deleteRecursively(unfinished);
        }
    }

    /** Thread-safe. */
    public ProcessHandle process() {
        return process;
    }

    /** The server connects shortly afterwards, unless it is connected. */
    public void follow(Upstream primary) throws IOException, InterruptedException {
        configure(Optional.of(primary));
    }

    /** Disconnects the server from its primary, and returns when it has replayed all that it has. */
    public void awaitEndOfLog(ControlSession session) throws IOException, InterruptedException {
        configure(Optional.empty());
        await(session::waitsForLog, session, "the replay of the log");
    }

    /**
     * Makes a primary of the server, which must have replayed its whole log. Returns false if it could not write its
     * buffers first.
     */
    public boolean promote(ControlSession session) throws IOException, InterruptedException {
        boolean wroteBuffers = true;
        try {
            // A running restartpoint would delay the first checkpoint. Until that begins, PostgreSQL omits page images
            // that other standbys need in order to restart from a later checkpoint of the former primary (ADR 39).
            session.completeRestartpoint(RESTARTPOINT_TIMEOUT);
        } catch (DataAccessException e) {
            wroteBuffers = false;
            LOG.warn(
                    "PostgreSQL is promoted before it has written its buffers. A standby may need a new copy if you"
                            + " restart it before the next 'checkpoint complete' in {}: {}",
                    tools.folder().log(),
                    FailureMessage.of(e));
        }
        session.beginPromotion();
        await(session::isPrimary, session, "the promotion");
        return wroteBuffers;
    }

    private void configure(Optional<Upstream> wanted) throws IOException, InterruptedException {
        if (!wanted.equals(upstream)) {
            settings.write(linesFor(wanted));
            tools.reload();
            upstream = wanted;
        }
    }

    private static String linesFor(Optional<Upstream> upstream) {
        return "wal_receiver_status_interval = 1s\n"
                + upstream.map(Upstream::settings).orElse("");
    }

    private static void await(BooleanSupplier condition, ControlSession session, String activity)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        long replayed = 0;
        while (!condition.getAsBoolean()) {
            Duration waited = Duration.ofNanos(System.nanoTime() - began);
            if (waited.compareTo(REPLAY_TIMEOUT) > 0) {
                long before = replayed;
                replayed = session.replayed();
                if (replayed == before) {
                    throw new IOException(activity + " has stood still for " + REPLAY_TIMEOUT.toMinutes() + " minutes");
                }
                began = System.nanoTime();
            }
            Thread.sleep(Math.clamp(waited.toMillis() / POLLS_PER_WAITED_TIME, MIN_POLL_MILLIS, MAX_POLL_MILLIS));
        }
    }
}
