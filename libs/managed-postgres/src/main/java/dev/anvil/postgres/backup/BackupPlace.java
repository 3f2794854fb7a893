package dev.anvil.postgres.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** A folder or a bucket with the files of backups. A file has its name only when it is complete and durable. */
interface BackupPlace extends AutoCloseable {
    Duration MAX_STALL = Duration.ofMinutes(5);

    /** Writes the content of a file. It may close the stream, which does not complete the file. */
    @FunctionalInterface
    interface Source {
        void writeTo(OutputStream out) throws IOException, SQLException, InterruptedException;
    }

    /** Opens a place by its absolute path, or by the URL of its bucket without a final slash. */
    static BackupPlace of(String address, Map<String, String> variables) {
        return new WatchedPlace(
                address.startsWith("/") ? new BackupFolder(Path.of(address)) : new BackupBucket(address, variables),
                MAX_STALL);
    }

    String address();

    /** Returns the sizes of the files. */
    Map<BackupName, Long> list() throws IOException;

    /** Stores a file, which must not be much larger than estimated. */
    void write(BackupName name, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException;

    InputStream read(BackupName name) throws IOException;

    /** Also deletes what an interrupted write has left. The file need not exist. */
    void delete(BackupName name) throws IOException;

    @Override
    default void close() {}
}
