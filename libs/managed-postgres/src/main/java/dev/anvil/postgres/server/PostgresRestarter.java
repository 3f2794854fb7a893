package dev.anvil.postgres.server;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the server again when it ends by itself, for example because memory or disk space ran out. The services
 * reconnect, since the port stays the same.
 */
final class PostgresRestarter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresRestarter.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** Returns when the server accepts connections. */
    interface Start {
        void run() throws IOException, InterruptedException;
    }

    private final PostgresFolder folder;
    private final Start start;
    private final Thread thread;

    PostgresRestarter(PostgresFolder folder, Start start) {
        this.folder = folder;
        this.start = start;
        this.thread = Thread.ofVirtual().name("postgres-restarter").start(this::run);
    }

    private void run() {
        try {
            while (true) {
                awaitEndOrStart();
                // Sessions of the old server may still be ending, and PostgreSQL refuses to start beside them.
                Thread.sleep(RETRY_INTERVAL);
            }
        } catch (InterruptedException _) {
            // The instance is closing.
        }
    }

    private void awaitEndOrStart() throws InterruptedException {
        try {
            Optional<ProcessHandle> server = folder.process();
            if (server.isPresent()) {
                var _ = server.get().onExit().get();
                LOG.error("PostgreSQL has ended unexpectedly and will be started again, see {}", folder.log());
            } else {
                start.run();
                LOG.info("PostgreSQL runs again");
            }
        } catch (IOException | ExecutionException | RuntimeException | Error e) {
            LOG.error("PostgreSQL does not run; next attempt in {} s", RETRY_INTERVAL.toSeconds(), e);
        }
    }

    /** Returns when no further start can follow. */
    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
