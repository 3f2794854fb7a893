package dev.anvil.standalone.database;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.output.HumanReadableText;
import dev.anvil.client.ClientFailure;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.FailureMessage;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.setting.DatabaseUrls;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.flywaydb.core.api.FlywayException;

/**
 * Moves the databases of a running instance from the included PostgreSQL to another server.
 *
 * <pre>
 *   copy → verify → catch up → source refuses connections → last changes → databases.env is written
 * </pre>
 *
 * <p>The creation of {@code databases.env} commits the move, and {@link InstanceDatabases} then connects to the new
 * server. If this process ends before, or hangs in the pause, that class undoes the changes to the source.
 */
public final class DatabaseMove {
    private static final int MIN_VERSION = 15;

    /** The pause of the requests begins when a step takes less than this. */
    private static final Duration SHORT_STEP = Duration.ofSeconds(1);

    private static final int MAX_STEPS = 100;
    private static final Duration STATEMENT_TIMEOUT_IN_PAUSE = Duration.ofSeconds(15);
    private static final Duration SWITCH_TIMEOUT = Duration.ofMinutes(1);
    private static final long POLL_INTERVAL_MILLIS = 50;

    private final DataFolder folder;
    private final DatabaseMoveFiles files;
    private final DatabaseUrls sources;
    private final PostgresServerUrl server;
    private final List<String> names;
    private final DatabaseUrls targets;
    private final StartupProgress progress;

    /** @param namePrefix a valid beginning of an identifier of SQL */
    public DatabaseMove(
            DataFolder folder,
            DatabaseUrls sources,
            PostgresServerUrl server,
            String namePrefix,
            StartupProgress progress) {
        this.folder = folder;
        this.files = new DatabaseMoveFiles(folder);
        this.sources = sources;
        this.server = server;
        this.names = List.of(namePrefix + "_global", namePrefix + "_regional");
        this.targets = new DatabaseUrls(server.of(names.getFirst()), server.of(names.getLast()));
        this.progress = progress;
    }

    /** Returns when the instance uses the new server. The result is the time for which it had no database. */
    public Duration run() throws IOException, InterruptedException {
        long pauseBegan;
        try (Closeable _ = files.tryLock()
                .orElseThrow(() -> new ClientFailure("another move of the databases in " + folder + " is running"))) {
            if (Files.exists(folder.databases())) {
                throw new ClientFailure("the databases were already moved: " + folder.databases() + " has their URLs");
            }
            try {
                pauseBegan = move();
            } catch (IOException | SQLException | FlywayException | ClientFailure e) {
                throw new ClientFailure(
                        (e instanceof ClientFailure ? e.getMessage() : FailureMessage.of(e)) + "\n"
                                + (Files.exists(folder.databases())
                                        ? "The databases were moved nevertheless."
                                        : "The databases were not moved. The instance keeps the included PostgreSQL."),
                        e);
            }
        }
        awaitSwitch();
        return Duration.ofNanos(System.nanoTime() - pauseBegan);
    }

    /** Returns the beginning of the pause. */
    private long move() throws IOException, SQLException, InterruptedException {
        if (files.isStarted()) {
            boolean _ = files.cancel();
            undo(sources);
        }
        createDatabases();
        try (SourceConnectionGate gate = new SourceConnectionGate(sources);
                DatabaseCopy global = DatabaseCopy.open(Schema.GLOBAL, sources.global(), targets.global());
                DatabaseCopy regional = DatabaseCopy.open(Schema.REGIONAL, sources.regional(), targets.regional())) {
            List<DatabaseCopy> copies = List.of(global, regional);
            for (DatabaseCopy copy : copies) {
                copy.requirePossible();
            }
            progress.print("creating the tables in " + String.join(" and ", names) + " at " + server);
            for (DatabaseCopy copy : copies) {
                copy.createSchema();
            }
            files.markStarted();
            progress.print("copying the rows while the instance serves requests");
            long rows = global.copyRows() + regional.copyRows();
            progress.print("comparing " + HumanReadableText.count(rows, "row"));
            for (DatabaseCopy copy : copies) {
                copy.verify();
            }
            progress.print("copying the latest changes");
            catchUp(copies);

            List<Long> ownSessions = List.of(global.sourceProcessId(), regional.sourceProcessId());
            files.prepare(targets);
            long pauseBegan = System.nanoTime();
            gate.refuseConnections();
            gate.endSessionsExcept(ownSessions);
            for (DatabaseCopy copy : copies) {
                copy.finish(STATEMENT_TIMEOUT_IN_PAUSE);
            }
            // A session that was just starting was not visible the first time. It may be waiting for a table.
            gate.endSessionsExcept(ownSessions);
            for (DatabaseCopy copy : copies) {
                copy.markComplete();
            }
            files.commit();
            return pauseBegan;
        }
    }

    private void createDatabases() throws SQLException {
        try (PostgresSession session = connectToServer()) {
            long version = session.number("select current_setting('server_version_num')::integer / 10000");
            if (version < MIN_VERSION) {
                throw new ClientFailure(
                        server + " has PostgreSQL " + version + ", but Anvil needs " + MIN_VERSION + " or later");
            }
            for (String name : names) {
                if (session.isTrue("exists (select from pg_database where datname = '" + name + "')")) {
                    continue;
                }
                if (!session.isTrue("(select rolcreatedb or rolsuper from pg_roles where rolname = current_user)")) {
                    throw new ClientFailure("the user may not create databases: grant CREATEDB to it, or create "
                            + String.join(" and ", names) + " with it as their owner");
                }
                session.execute("create database " + name + " template template0 encoding 'UTF8'");
            }
        }
    }

    private PostgresSession connectToServer() {
        try {
            return PostgresSession.open(server.of(server.database()));
        } catch (SQLException e) {
            throw new ClientFailure("cannot connect to " + server + ": " + FailureMessage.of(e), e);
        }
    }

    private static void catchUp(List<DatabaseCopy> copies) throws SQLException {
        for (int step = 0; step < MAX_STEPS; step++) {
            long began = System.nanoTime();
            for (DatabaseCopy copy : copies) {
                copy.catchUp();
            }
            if (System.nanoTime() - began < SHORT_STEP.toNanos()) {
                return;
            }
        }
        throw new ClientFailure("the new server does not keep up with the changes: try again with less load");
    }

    private void awaitSwitch() throws IOException, InterruptedException {
        long end = System.nanoTime() + SWITCH_TIMEOUT.toNanos();
        String moved = "the databases were moved to " + server + ", but the instance does not use them yet: ";
        try (PostgresSession global = PostgresSession.open(targets.global());
                PostgresSession regional = PostgresSession.open(targets.regional())) {
            while (global.metadataServices() == 0 || regional.metadataServices() == 0) {
                if (System.nanoTime() > end) {
                    throw new ClientFailure(moved + "check that it runs, and see " + folder.log());
                }
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
        } catch (SQLException e) {
            throw new ClientFailure(moved + FailureMessage.of(e), e);
        }
    }

    /** Reverts the changes to the source, after a move that was not committed. */
    static void undo(DatabaseUrls sources) throws SQLException, InterruptedException {
        try (SourceConnectionGate gate = new SourceConnectionGate(sources)) {
            gate.endSessionsOfCommands();
            gate.allowConnections();
        }
        for (Schema schema : Schema.values()) {
            try (PostgresSession source = PostgresSession.open(sources.of(schema))) {
                ChangeLogTriggers.remove(source);
            }
        }
    }
}
