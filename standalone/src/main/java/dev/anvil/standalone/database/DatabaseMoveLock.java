package dev.anvil.standalone.database;

import dev.anvil.cli.instance.DataFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Held by the process that moves the databases or cleans up after a move. The kernel releases it when the process
 * ends. A marker file, which outlasts the process, says that a move may have changed the included PostgreSQL.
 */
final class DatabaseMoveLock implements AutoCloseable {
    private final DataFolder folder;
    private final FileChannel channel;

    private DatabaseMoveLock(DataFolder folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /** Returns empty if another process holds the lock. */
    static Optional<DatabaseMoveLock> acquire(DataFolder folder) throws IOException {
        FileChannel channel = FileChannel.open(
                folder.postgres().resolve("move.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            return Optional.empty();
        }
        return Optional.of(new DatabaseMoveLock(folder, channel));
    }

    static boolean isMarked(DataFolder folder) {
        return Files.exists(marker(folder));
    }

    private static Path marker(DataFolder folder) {
        return folder.postgres().resolve("move.started");
    }

    void mark() throws IOException {
        Files.writeString(marker(folder), "");
        try (FileChannel entries = FileChannel.open(folder.postgres())) {
            entries.force(true);
        }
    }

    void unmark() throws IOException {
        forget(folder);
    }

    /** After a committed move, nothing may reopen the old databases, not even if {@code databases.env} is lost. */
    static void forget(DataFolder folder) throws IOException {
        Files.deleteIfExists(marker(folder));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
