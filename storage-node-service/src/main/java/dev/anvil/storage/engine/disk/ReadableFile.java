package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Read access to a file. After a failed sync, the page cache may still contain data that never reached the drive;
 * {@link DriveDirectory#openUncached} returns an instance that reads from the drive itself.
 */
public interface ReadableFile extends AutoCloseable {
    /** Reads until the buffer is full or the file ends; check the buffer's position. */
    void read(long position, ByteBuffer buffer) throws IOException;

    @Override
    void close() throws IOException;
}
