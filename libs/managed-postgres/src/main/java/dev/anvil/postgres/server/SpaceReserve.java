package dev.anvil.postgres.server;

import dev.anvil.model.EphemeralMode;
import dev.anvil.nativecode.NativeFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that occupies space next to PostgreSQL's data and gives it back when the file system is full: the first half
 * while PostgreSQL runs, so that deletions succeed, and the second half only for a start or an election. PostgreSQL
 * cannot start on a full file system, since it writes to its log during the recovery.
 */
final class SpaceReserve {
    /** Four segments of the write-ahead log. A start needs one or two, and some tables grow during the recovery. */
    static final long HALF = 64L << 20;

    static final long SIZE = 2 * HALF;

    /** Two segments of the write-ahead log, which PostgreSQL may create within a second. */
    static final long SCARCE = 32L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SpaceReserve.class);

    /** The free space of a file system. */
    @FunctionalInterface
    interface FreeSpace {
        long bytes() throws IOException;
    }

    private final Path file;
    private final FreeSpace free;

    SpaceReserve(Path file, FreeSpace free) {
        this.file = file;
        this.free = free;
    }

    /** Returns the space that PostgreSQL can use, including the reserve. */
    long available() throws IOException {
        return free.bytes() + size();
    }

    /** Returns whether the log can grow by a segment and a half before additions are refused at once. */
    boolean hasRoomForSegment() throws IOException {
        return free.bytes() >= SCARCE && available() >= SpaceMonitor.HARD_LIMIT + ControlSession.SEGMENT_BYTES * 3L / 2;
    }

    /** Gives everything back if the file system is nearly full. */
    void prepareStart() throws IOException {
        if (size() > 0 && free.bytes() < HALF) {
            shrink(0);
        }
    }

    /** Gives space back while there is too little, and takes it again when there is enough. */
    void adjust() throws IOException {
        long size = size();
        long bytes = free.bytes();
        if (bytes < SCARCE && size > HALF) {
            shrink(HALF);
        } else if (size < HALF && bytes > SCARCE) {
            // Another process may fill the disk again before the next start.
            grow(Math.min(HALF, size + bytes - SCARCE));
        } else if (size < SIZE && bytes >= HALF + 2 * SCARCE) {
            grow(SIZE);
        }
    }

    private long size() throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private void shrink(long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(size);
        }
        LOG.warn("The file system of PostgreSQL is full; a part of the reserve was released: {} bytes left", size);
    }

    /** File systems without preallocation have no reserve, because a file without blocks would not help. */
    private void grow(long size) throws IOException {
        if (EphemeralMode.isEnabled()) {
            return;
        }
        if (!Files.exists(file)) {
            Files.createFile(file);
        }
        boolean _ = NativeFiles.allocate(file, size);
    }
}
