package dev.anvil.postgres.backup;

import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.membership.Headroom;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/** An included PostgreSQL that runs for one task. It also stops when a signal ends this process. */
final class TemporaryPostgres implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TemporaryPostgres.class);
    private static final long RESERVE_BYTES = 512L << 20;

    private final Path root;
    private final Thread hook = new Thread(this::stopAtExit, "stop-temporary-postgres");
    private @Nullable EmbeddedPostgres server;

    TemporaryPostgres(Path root) {
        this.root = root;
    }

    /**
     * Returns the free space for a restore in the folder. Its write-ahead log can become as large as the tables. Drives
     * on the same file system must not run short meanwhile, or history and the shards of backups would be deleted.
     */
    static long neededBytes(Path folder, long databaseBytes, List<Path> drives) throws IOException {
        Object fileSystem = Files.getAttribute(folder, "unix:dev");
        long headroom = 0;
        for (Path drive : drives) {
            if (Files.isDirectory(drive) && fileSystem.equals(Files.getAttribute(drive, "unix:dev"))) {
                headroom += Headroom.forDriveOf(Stream.ofNullable(drive.toFile().listFiles())
                        .flatMap(Stream::of)
                        .mapToLong(File::length)
                        .sum());
            }
        }
        return 2 * databaseBytes + RESERVE_BYTES + headroom;
    }

    /** Also stops the server that a killed process has left in the folder. */
    static void delete(Path root) throws IOException, InterruptedException {
        if (Files.exists(root)) {
            EmbeddedPostgres.stopIfOrphaned(root, System.getenv());
            FileSystemUtils.deleteRecursively(root);
        }
    }

    synchronized DatabaseUrls start(String password) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(hook);
        server = EmbeddedPostgres.start(root, password, System.getenv(), _ -> {});
        return server.urls();
    }

    private synchronized void stop() throws IOException, InterruptedException {
        EmbeddedPostgres running = server;
        server = null;
        if (running != null) {
            running.close();
        }
    }

    private void stopAtExit() {
        try {
            stop();
        } catch (IOException | InterruptedException e) {
            LOG.error("A temporary PostgreSQL did not stop: {}", root, e);
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        stop();
        try {
            boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is ending, and the hook finds the server stopped.
        }
    }
}
