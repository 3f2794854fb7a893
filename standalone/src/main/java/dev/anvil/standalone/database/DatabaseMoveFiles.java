package dev.anvil.standalone.database;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.client.ClientFailure;
import dev.anvil.standalone.setting.DatabaseUrls;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The files in the data folder by which the command and the instance agree on the state of a move. */
record DatabaseMoveFiles(DataFolder folder) {
    /** Returns empty if another process moves the databases or cleans up. The lock also ends with the process. */
    Optional<Closeable> tryLock() throws IOException {
        FileChannel channel = FileChannel.open(
                folder.postgres().resolve("move.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            return Optional.empty();
        }
        return Optional.of(channel);
    }

    /** Returns whether a move may have changed the included PostgreSQL. */
    boolean isStarted() {
        return Files.exists(started());
    }

    void markStarted() throws IOException {
        Files.writeString(started(), "");
        sync(folder.postgres());
    }

    /** After a commit, this ensures that nothing reopens the old databases, even if {@code databases.env} is lost. */
    void markEnded() throws IOException {
        Files.deleteIfExists(started());
    }

    /** Writes the file that either {@link #commit} renames or {@link #cancel} deletes. Only one of them succeeds. */
    void prepare(DatabaseUrls targets) throws IOException {
        new EnvFile(targets.variables()).write(prepared());
    }

    boolean isPrepared() {
        return Files.exists(prepared());
    }

    void commit() throws IOException {
        try {
            Files.move(prepared(), folder.databases(), StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException e) {
            throw new ClientFailure("the move was cancelled, because its pause took too long", e);
        }
    }

    /** Returns false if no move is prepared, for example because it was just committed. */
    boolean cancel() throws IOException {
        return Files.deleteIfExists(prepared());
    }

    /** Returns the URLs of a committed move, after making sure that a power failure cannot undo the commit. */
    Optional<DatabaseUrls> committed() throws IOException {
        Optional<DatabaseUrls> urls = DatabaseUrls.read(folder.databases());
        if (urls.isPresent()) {
            sync(folder.root());
        }
        return urls;
    }

    private Path started() {
        return folder.postgres().resolve("move.started");
    }

    private Path prepared() {
        return folder.root().resolve("databases.env.prepared");
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel entries = FileChannel.open(folder)) {
            entries.force(true);
        }
    }
}
