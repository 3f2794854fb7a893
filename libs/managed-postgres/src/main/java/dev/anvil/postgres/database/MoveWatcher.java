package dev.anvil.postgres.database;

import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of each node in a {@link DatabaseMove}: it checks that it reaches the new server, switches to it after the
 * commit, and undoes a move whose command has ended or hangs.
 */
public final class MoveWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MoveWatcher.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration INTERVAL_IN_MOVE = Duration.ofMillis(100);

    /** After this time without a database, the move is cancelled. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(20);

    /** Makes the node use the new server. It is repeated after a failure. */
    public interface Switch {
        void to(DatabaseUrls targets) throws IOException, InterruptedException;
    }

    private final DatabaseUrls included;
    private final String node;
    private final Supplier<Optional<DatabaseUrls>> otherNodes;
    private final Switch onCommit;
    private final BackgroundTask task = new BackgroundTask("database-move", this::run);
    private volatile @Nullable MoveSource source;
    private Optional<DatabaseUrls> moved = Optional.empty();

    /** @param otherNodes asks whether they have moved, because they stop the included servers afterwards */
    public MoveWatcher(
            DatabaseUrls included, String node, Supplier<Optional<DatabaseUrls>> otherNodes, Switch onCommit) {
        this.included = included;
        this.node = node;
        this.otherNodes = otherNodes;
        this.onCommit = onCommit;
    }

    public void start() {
        task.start();
    }

    private Duration run() throws InterruptedException {
        if (moved.isEmpty()) {
            try {
                return check();
            } catch (SQLException e) {
                // The metadata service reports an outage.
                LOG.debug("Cannot ask the included PostgreSQL about a move", e);
                disconnect();
                moved = otherNodes.get();
                return INTERVAL.dividedBy(2);
            }
        }
        disconnect();
        try {
            onCommit.to(moved.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Duration.ZERO;
    }

    private Duration check() throws SQLException, InterruptedException {
        MoveSource move = source;
        if (move == null) {
            move = new MoveSource(included);
            source = move;
            move.markAsWatcher();
        }
        if (!move.isStarted()) {
            return INTERVAL;
        }
        // In this order, because the command may commit and end in between.
        boolean commandHasEnded = move.tryLock();
        if (move.isCommitted()) {
            moved = Optional.of(move.targets());
        } else if (commandHasEnded) {
            LOG.warn("A move of the databases did not finish; the included PostgreSQL stays in use");
            undo(move);
            disconnect();
        } else if (!move.hasReported()) {
            move.report(new MoveSource.NodeCheck(node, problemWith(move.targets())));
        } else {
            move.endCommandIfPausedFor(MAX_PAUSE);
        }
        return INTERVAL_IN_MOVE;
    }

    private static void undo(MoveSource move) throws SQLException, InterruptedException {
        try {
            move.undo();
        } catch (SQLException e) {
            LOG.warn("Cannot undo the move of the databases; will be retried", e);
            throw e;
        }
    }

    private static String problemWith(DatabaseUrls targets) {
        try (PostgresSession _ = PostgresSession.open(targets.global());
                PostgresSession regional = PostgresSession.open(targets.regional())) {
            regional.setTimeout(MAX_PAUSE);
            return regional.isTrue("to_regnamespace('anvil_move') is not null")
                    ? ""
                    : "it finds another server at that address";
        } catch (SQLException e) {
            return FailureMessage.of(e);
        }
    }

    private void disconnect() {
        try (MoveSource _ = source) {
            source = null;
        } catch (SQLException e) {
            LOG.debug("The session with PostgreSQL had ended already", e);
        }
    }

    @Override
    public void close() {
        task.stop();
        disconnect();
    }
}
