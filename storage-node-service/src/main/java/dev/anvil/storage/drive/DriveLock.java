package dev.anvil.storage.drive;

import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a second process from opening a drive. The operating system releases the lock when the process ends, even
 * after a crash.
 */
public final class DriveLock implements AutoCloseable {
    private static final String NAME = "lock";

    private final FileChannel channel;

    private DriveLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Returns whether another process uses the drive. A storage node must not call this: it would lose its lock. */
    public static boolean isTaken(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder.resolve(NAME), StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    static DriveLock take(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException _) {
            // This process holds the lock already: the same folder is configured twice under different names.
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw new DriveRefused(folder
                    + " is used by another storage node: stop that node, or configure different folders for this one");
        }
        return new DriveLock(channel);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
