package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file of a {@link DriveDirectory}. One thread writes at a time, any number of threads read. Writes are durable after
 * {@link #sync()}.
 */
public interface DriveFile extends ReadableFile {
    long size() throws IOException;

    /**
     * Writes all remaining bytes of the buffers.
     *
     * @throws DiskFullException if there is no space left; a part may have been written
     */
    void write(long position, ByteBuffer... buffers) throws IOException;

    /**
     * Writes zeros at a position where small writes will follow, and keeps the pages in the page cache. Otherwise a
     * write to a part of a page would have to read the page from the drive first.
     */
    void prepare(long position, ByteBuffer zeros) throws IOException;

    void truncate(long size) throws IOException;

    void sync() throws IOException;
}
