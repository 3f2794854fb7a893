package dev.anvil.postgres.database;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableText;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseUrls;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.flywaydb.core.api.FlywayException;

/**
 * Moves the databases of a running instance from the included PostgreSQL to another server.
 *
 * <pre>
 *   nodes check the new server → copy → verify → catch up → source refuses connections → last changes → commit
 * </pre>
 *
 * <p>The commit is a row in the {@link MoveSource}. The {@link MoveWatcher} of each node then connects to the new
 * server. If this process ends before, or hangs in the pause, a node undoes the changes to the source.
 */
public final class DatabaseMove {
    private static final int MIN_VERSION = 15;

    /** The pause of the requests begins when a step takes less than this. */
    private static final Duration SHORT_STEP = Duration.ofSeconds(1);

    private static final int MAX_STEPS = 100;
    private static final Duration STATEMENT_TIMEOUT_IN_PAUSE = Duration.ofSeconds(15);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SWITCH_TIMEOUT = Duration.ofMinutes(1);
    private static final long POLL_INTERVAL_MILLIS = 50;

    private final CatalogueSchemas schemas;
    private final DatabaseUrls sources;
    private final PostgresServerUrl server;
    private final List<String> names;
    private final DatabaseUrls targets;
    private final Consumer<String> progress;
    private String outcome = "The databases were not moved. The instance keeps the included PostgreSQL.";
    private int nodes;

    /** @param namePrefix a valid beginning of an identifier of SQL */
    public DatabaseMove(
            CatalogueSchemas schemas,
            DatabaseUrls sources,
            PostgresServerUrl server,
            String namePrefix,
            Consumer<String> progress) {
        this.schemas = schemas;
        this.sources = sources;
        this.server = server;
        this.names = List.of(namePrefix + "_global", namePrefix + "_regional");
        this.targets = new DatabaseUrls(server.of(names.getFirst()), server.of(names.getLast()));
        this.progress = progress;
    }

    /** Returns when the running nodes use the new server. The result is the time for which they had no database. */
    public Duration run() throws InterruptedException {
        long pauseBegan;
        try (MoveSource source = new MoveSource(sources)) {
            source.lock();
            pauseBegan = move(source);
        } catch (SQLException | FlywayException | CommandFailure e) {
            throw new CommandFailure(
                    (e instanceof CommandFailure ? e.getMessage() : FailureMessage.of(e)) + "\n" + outcome, e);
        }
        awaitSwitch();
        return Duration.ofNanos(System.nanoTime() - pauseBegan);
    }

    /** Returns the beginning of the pause. */
    private long move(MoveSource source) throws SQLException, InterruptedException {
        if (source.isCommitted()) {
            outcome = "The nodes are about to switch to their new server.";
            throw new CommandFailure("the databases were already moved");
        }
        if (source.isStarted()) {
            source.undo();
        }
        createDatabases();
        try (DatabaseCopy global = DatabaseCopy.open(schemas.global(), sources.global(), targets.global());
                DatabaseCopy regional = DatabaseCopy.open(schemas.regional(), sources.regional(), targets.regional())) {
            List<DatabaseCopy> copies = List.of(global, regional);
            for (DatabaseCopy copy : copies) {
                copy.requirePossible();
            }
            progress.accept("creating the tables in " + String.join(" and ", names) + " at " + server);
            for (DatabaseCopy copy : copies) {
                copy.createSchema();
            }
            source.start(targets);
            progress.accept("these nodes reach the new server: " + String.join(", ", requireNodesCanSwitch(source)));
            progress.accept("copying the rows while the instance serves requests");
            long rows = global.copyRows() + regional.copyRows();
            progress.accept("comparing " + HumanReadableText.count(rows, "row"));
            for (DatabaseCopy copy : copies) {
                copy.verify();
            }
            // Nodes may have started during the copy.
            nodes = requireNodesCanSwitch(source).size();
            progress.accept("copying the latest changes");
            catchUp(copies);

            List<Long> ownSessions = List.of(global.sourceProcessId(), regional.sourceProcessId());
            long pauseBegan = System.nanoTime();
            source.pause();
            source.endSessionsExcept(ownSessions);
            for (DatabaseCopy copy : copies) {
                copy.finish(STATEMENT_TIMEOUT_IN_PAUSE);
            }
            // A session that was just starting was not visible the first time. It may be waiting for a table.
            source.endSessionsExcept(ownSessions);
            for (DatabaseCopy copy : copies) {
                copy.markComplete();
            }
            outcome = "The databases were moved if databases.env appears in the data folder within a minute.";
            source.commit();
            return pauseBegan;
        }
    }

    /** Returns the names of the running nodes that use the included PostgreSQL. */
    private List<String> requireNodesCanSwitch(MoveSource source) throws SQLException, InterruptedException {
        long began = System.nanoTime();
        Optional<List<MoveSource.NodeCheck>> checks = source.checks();
        while (checks.isEmpty()) {
            if (System.nanoTime() - began > CHECK_TIMEOUT.toNanos()) {
                throw new CommandFailure("a node connects to the included PostgreSQL, but would not switch: upgrade it,"
                        + " or stop it and start it with the new URLs afterwards");
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
            checks = source.checks();
        }
        for (MoveSource.NodeCheck check : checks.get()) {
            if (!check.problem().isEmpty()) {
                throw new CommandFailure("the node " + check.node() + " cannot use " + server + ": " + check.problem());
            }
        }
        try (PostgresSession session = connectToServer()) {
            Optional<String> shortage =
                    MetadataRoleCheck.shortage(session, checks.get().size());
            if (shortage.isPresent() && checks.get().size() > 1) {
                throw new CommandFailure(shortage.get());
            }
        }
        return checks.get().stream().map(MoveSource.NodeCheck::node).toList();
    }

    private void createDatabases() throws SQLException {
        try (PostgresSession session = connectToServer()) {
            long version = session.number("select current_setting('server_version_num')::integer / 10000");
            if (version < MIN_VERSION) {
                throw new CommandFailure(
                        server + " has PostgreSQL " + version + ", but Anvil needs " + MIN_VERSION + " or later");
            }
            for (String name : names) {
                if (session.isTrue("exists (select from pg_database where datname = '" + name + "')")) {
                    continue;
                }
                if (!session.isTrue("(select rolcreatedb or rolsuper from pg_roles where rolname = current_user)")) {
                    throw new CommandFailure("the user may not create databases: grant CREATEDB to it, or create "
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
            throw new CommandFailure("cannot connect to " + server + ": " + FailureMessage.of(e), e);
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
        throw new CommandFailure("the new server does not keep up with the changes: try again with less load");
    }

    private void awaitSwitch() throws InterruptedException {
        long end = System.nanoTime() + SWITCH_TIMEOUT.toNanos();
        String moved = "the databases were moved to " + server + ", but not all nodes use them yet: ";
        try (PostgresSession global = PostgresSession.open(targets.global());
                PostgresSession regional = PostgresSession.open(targets.regional())) {
            while (global.metadataServices() < nodes || regional.metadataServices() < nodes) {
                if (System.nanoTime() > end) {
                    throw new CommandFailure(moved + "see `anvil status` and anvil.log of each");
                }
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
        } catch (SQLException e) {
            throw new CommandFailure(moved + FailureMessage.of(e), e);
        }
    }
}
