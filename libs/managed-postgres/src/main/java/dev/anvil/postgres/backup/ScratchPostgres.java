package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.server.ControlSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.Standby;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.dao.DataAccessException;

/** A server whose data is deleted when it is closed. A backup is read from one, and then tested in another. */
final class ScratchPostgres implements AutoCloseable {
    /** The operator's settings must not apply: with them, a copy could write to the archive of the primary's log. */
    private static final Map<String, String> FILES_OF_COPY = Map.of(
            "postgresql.conf", "include = 'anvil.conf'\nshared_buffers = 64MB\nautovacuum = off\nfsync = off\n",
            "postgresql.auto.conf", "",
            "pg_hba.conf", EmbeddedPostgres.CLIENTS);

    private final DataFolder installation;
    private final DataFolder folder;
    private final InstanceLock lock;
    private final TemporaryPostgres server;

    ScratchPostgres(DataFolder installation) throws IOException {
        this.installation = installation;
        // The lock of a data folder suits this one too, and keeps a second process away from its server.
        this.folder = new DataFolder(Files.createDirectories(installation.backupTest()));
        this.lock = InstanceLock.acquire(folder)
                .orElseThrow(() -> new CommandFailure("another backup is being written or tested in " + folder));
        this.server = new TemporaryPostgres(folder.postgres());
    }

    /** Starts a server with empty databases, unless filling them to this size could fill the disk. */
    DatabaseUrls startEmpty(long databaseBytes) throws IOException, InterruptedException {
        requireSpace(databaseBytes);
        return server.start(UUID.randomUUID().toString());
    }

    /** Starts a copy of the files of a running server. Unlike a snapshot, it does not hold back vacuum there. */
    DatabaseUrls startCopy(LocalServer primary, long databaseBytes, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        requireSpace(databaseBytes);
        PostgresFolder copy = new PostgresFolder(folder.postgres());
        try (ControlSession session = new ControlSession(primary)) {
            session.keepLogForCopy();
            Standby.copy(primary, PostgresTools.of(copy, System.getenv()), () -> {}, FILES_OF_COPY, progress);
        } catch (DataAccessException e) {
            throw new SQLException("the server does not keep its log for the copy", e);
        }
        Files.deleteIfExists(copy.memberMark());
        return server.start(primary.password());
    }

    private void requireSpace(long databaseBytes) throws IOException, InterruptedException {
        TemporaryPostgres.delete(folder.postgres());
        long needed = TemporaryPostgres.neededBytes(folder.root(), databaseBytes, installation.existingDrives());
        if (Files.getFileStore(folder.root()).getUsableSpace() < needed) {
            throw new IOException("the data folder needs " + new HumanReadableBytes(needed) + " of free space");
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (lock) {
            try {
                server.close();
            } finally {
                TemporaryPostgres.delete(folder.postgres());
            }
        }
    }
}
