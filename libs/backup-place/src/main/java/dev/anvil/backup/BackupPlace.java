package dev.anvil.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/**
 * A folder or a bucket with the files of backups. A file has its name only when it is complete and durable. Paths are
 * relative to the place. Thread-safe.
 */
public interface BackupPlace extends AutoCloseable {
    Duration MAX_STALL = Duration.ofMinutes(5);

    /** @param version empty unless the place is a bucket with versioning */
    record StoredFile(String path, long bytes, String version, Instant modified) {}

    /** Writes the content of a file. It may close the stream, which does not complete the file. */
    @FunctionalInterface
    interface Source {
        void writeTo(OutputStream out) throws IOException, SQLException, InterruptedException;
    }

    /** Opens a place by its absolute path, or by the URL of its bucket without a final slash. */
    static BackupPlace of(String address, Map<String, String> variables, InstantSource clock) {
        return of(address, variables, clock, MAX_STALL);
    }

    /** @param maxStall a call fails if it makes no progress for this long */
    static BackupPlace of(String address, Map<String, String> variables, InstantSource clock, Duration maxStall) {
        return watched(
                address.startsWith("/")
                        ? new BackupFolder(Path.of(address))
                        : new BackupBucket(address, variables, clock),
                maxStall);
    }

    static BackupPlace watched(BackupPlace place, Duration maxStall) {
        return new WatchedPlace(place, maxStall);
    }

    String address();

    /**
     * Returns the files that are directly in a folder. With versioning, it returns all versions of each,
     * the newest first.
     *
     * @param folder empty for the place itself, and otherwise with a final slash
     */
    List<StoredFile> list(String folder) throws IOException;

    /** Stores or replaces a file, which must not be much larger than estimated. */
    StoredFile write(String path, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException;

    /** Stores the beginning of the array as a file. */
    StoredFile write(String path, byte[] content, int length) throws IOException;

    /**
     * Returns fewer bytes only if the file ends within the range.
     *
     * @throws java.nio.file.NoSuchFileException if the file does not exist
     */
    byte[] read(String path, String version, long offset, int length) throws IOException;

    /** The first request is a short one, because some callers need only the beginning. */
    default InputStream read(StoredFile file) {
        int firstBytes = 1 << 17;
        int pieceBytes = 8 << 20;
        return new PieceInputStream(index -> {
            long offset = index == 0 ? 0 : firstBytes + (index - 1) * pieceBytes;
            int length = (int) Math.min(index == 0 ? firstBytes : pieceBytes, file.bytes() - offset);
            return length <= 0 ? new byte[0] : read(file.path(), file.version(), offset, length);
        });
    }

    /**
     * Deletes all versions of a file, and what an interrupted write has left. The file need not exist.
     *
     * @return false if object lock still protects the file
     */
    boolean delete(String path) throws IOException;

    /** Returns empty if the place does not tell. */
    default OptionalLong freeBytes() throws IOException {
        return OptionalLong.empty();
    }

    /** Returns for how long object lock protects new files; empty if it does not. */
    default Optional<Duration> lockPeriod() throws IOException {
        return Optional.empty();
    }

    /** Requires a {@link #lockPeriod}. */
    default void extendLock(String path, String version, Instant until) throws IOException {
        throw new IllegalStateException(address() + " has no object lock");
    }

    /** Begins an upload with this path, and returns whether the caller finds it among the uploads of its own store. */
    default boolean isInOwnStore(String path, Callable<Boolean> findsUpload) throws IOException {
        return false;
    }

    @Override
    default void close() {}
}
