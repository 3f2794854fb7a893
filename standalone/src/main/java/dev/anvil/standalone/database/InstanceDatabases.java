package dev.anvil.standalone.database;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.client.ClientFailure;
import dev.anvil.metadata.database.MovedDatabaseUrls;
import dev.anvil.metadata.database.Schema;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.postgres.EmbeddedPostgres;
import dev.anvil.standalone.setting.DatabaseUrls;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The databases of an instance: those in the variables, else those in {@code databases.env}, else the included
 * PostgreSQL. While the last one runs, this class completes or undoes a {@link DatabaseMove}.
 */
public final class InstanceDatabases implements MovedDatabaseUrls, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceDatabases.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CHECK_INTERVAL_IN_MOVE = Duration.ofMillis(50);

    private final DataFolder folder;
    private final Runnable afterMove;
    private final BackgroundTask moveCheck = new BackgroundTask("database-move", this::checkMove);

    /** Null if the included server does not run. */
    private volatile @Nullable EmbeddedPostgres included;

    /** Null if the instance has no databases on another server. */
    private volatile @Nullable DatabaseUrls external;

    private InstanceDatabases(DataFolder folder, Runnable afterMove) {
        this.folder = folder;
        this.afterMove = afterMove;
    }

    /** @param afterMove called when the URLs have changed */
    public static InstanceDatabases start(
            UpSettings settings, String password, StartupProgress progress, Runnable afterMove)
            throws IOException, InterruptedException {
        DataFolder folder = settings.folder();
        InstanceDatabases databases = new InstanceDatabases(folder, afterMove);
        Optional<DatabaseUrls> variables = settings.databases();
        if (!settings.roles().runs(ServiceRole.METADATA)) {
            databases.external = variables.orElse(null);
        } else if (variables.isPresent() && !EmbeddedPostgres.isOwn(folder.postgres(), password, variables.get())) {
            progress.print("using the databases in GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
            databases.external = variables.get();
        } else if (!Files.notExists(folder.databases())) {
            progress.print("using the databases in " + folder.databases());
            databases.external = DatabaseUrls.read(folder.databases()).orElseThrow();
            if (DatabaseMoveLock.isMarked(folder)) {
                // The instance was killed before it had stopped the included server.
                EmbeddedPostgres.stopIfOrphaned(folder.postgres(), System.getenv());
                DatabaseMoveLock.forget(folder);
            }
        } else {
            requireNotJoined(settings);
            databases.startIncluded(password, progress);
        }
        return databases;
    }

    /** A second, empty catalogue in a cluster would contain none of its objects. */
    private static void requireNotJoined(UpSettings settings) {
        DataFolder folder = settings.folder();
        if (settings.remembered().values().containsKey("BOOTSTRAP_ADDRS")) {
            throw new ClientFailure("this node has joined a cluster, so the role metadata needs the databases of that"
                    + " cluster: copy databases.env of another node to " + folder
                    + ", or give --roles without metadata");
        }
    }

    private void startIncluded(String password, StartupProgress progress) throws IOException, InterruptedException {
        included = EmbeddedPostgres.start(folder.postgres(), password, System.getenv(), progress);
        // After a crash in the middle of a move, the databases may refuse the services.
        Duration _ = checkMove();
        moveCheck.start();
    }

    /** Returns the pause until the next check. */
    private Duration checkMove() throws InterruptedException {
        EmbeddedPostgres server = included;
        if (server == null) {
            return Duration.ZERO;
        }
        if (!DatabaseMoveLock.isMarked(folder)) {
            return CHECK_INTERVAL;
        }
        try (DatabaseMoveLock lock = DatabaseMoveLock.acquire(folder).orElse(null)) {
            if (lock != null) {
                endMove(server, lock);
            }
            return CHECK_INTERVAL_IN_MOVE;
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("cannot end the move of the databases", e);
        }
    }

    private void endMove(EmbeddedPostgres server, DatabaseMoveLock lock)
            throws IOException, SQLException, InterruptedException {
        Optional<DatabaseUrls> moved = DatabaseUrls.read(folder.databases());
        if (moved.isEmpty()) {
            DatabaseMove.undo(server.urls(), lock);
            LOG.warn("A move of the databases did not finish; the included PostgreSQL stays in use");
            return;
        }
        external = moved.get();
        LOG.info("The databases have moved; the included PostgreSQL stops: {}", folder.databases());
        afterMove.run();
        server.close();
        included = null;
        DatabaseMoveLock.forget(folder);
    }

    /** Returns the current URLs, or {@link DatabaseUrls#NONE}. */
    public DatabaseUrls urls() {
        EmbeddedPostgres server = included;
        return external().orElse(server == null ? DatabaseUrls.NONE : server.urls());
    }

    /** Returns the URLs unless they are those of the included server, which other machines cannot reach. */
    public Optional<DatabaseUrls> external() {
        return Optional.ofNullable(external);
    }

    @Override
    public Optional<String> of(Schema schema) {
        return external().map(urls -> urls.of(schema));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        moveCheck.stop();
        EmbeddedPostgres server = included;
        if (server != null) {
            server.close();
        }
    }
}
