package dev.anvil.standalone.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A PostgreSQL server that still runs because the process that started it was killed. The holder of the data folder's
 * lock may stop it, since no other process can be using it.
 */
final class OrphanedPostgresServer {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final PostgresFolder folder;
    private final PostgresTools tools;

    OrphanedPostgresServer(PostgresFolder folder, PostgresTools tools) {
        this.folder = folder;
        this.tools = tools;
    }

    /** Stops the server, if there is one, and removes files that would prevent a new one from starting. */
    Optional<Long> stop() throws IOException, InterruptedException {
        if (!Files.exists(folder.processFile())) {
            return Optional.empty();
        }
        Optional<ProcessHandle> server = folder.process();
        if (server.isPresent()) {
            stop(server.get());
        }
        Files.deleteIfExists(folder.processFile());
        return server.map(ProcessHandle::pid);
    }

    private void stop(ProcessHandle server) throws IOException, InterruptedException {
        try {
            tools.control(TIMEOUT, "stop", "-m", "fast");
        } catch (IOException _) {
            // The server did not stop in time. The next start recovers from the write-ahead log.
            server.destroyForcibly();
        }
        try {
            var _ = server.onExit().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    "the PostgreSQL process of an earlier start does not stop: process " + server.pid(), e);
        }
    }
}
