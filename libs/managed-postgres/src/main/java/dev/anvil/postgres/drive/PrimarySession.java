package dev.anvil.postgres.drive;

import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.LocalServer;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The session with the primary, which is opened again after a failure, and the log positions that it has seen. */
final class PrimarySession {
    private static final Logger LOG = LoggerFactory.getLogger(PrimarySession.class);

    private final LocalServer primary;
    private @Nullable ControlSession session;
    private long startPosition;
    private long earlierPosition;

    PrimarySession(LocalServer primary) {
        this.primary = primary;
    }

    /** @param afterOpening runs if the session is a new one */
    ControlSession open(Runnable afterOpening) throws SQLException {
        ControlSession open = session;
        if (open == null) {
            open = new ControlSession(primary);
            session = open;
            earlierPosition = open.flushed();
            if (startPosition == 0) {
                startPosition = earlierPosition;
            }
            afterOpening.run();
        }
        return open;
    }

    /** Returns the end of the log when this process first asked the primary. */
    long startPosition() {
        return startPosition;
    }

    /** Returns the end of the log in the previous round, with which the progress of the standbys is compared. */
    long earlierPosition() {
        return earlierPosition;
    }

    void endRound(long position) {
        earlierPosition = position;
    }

    void close() {
        try (ControlSession _ = session) {
            session = null;
        } catch (SQLException e) {
            LOG.debug("The session with PostgreSQL had ended already", e);
        }
    }
}
