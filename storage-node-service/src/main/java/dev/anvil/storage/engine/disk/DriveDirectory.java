package dev.anvil.storage.engine.disk;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.index.IndexStore;
import java.io.IOException;
import java.util.function.Consumer;

/** The folder that holds a drive's files. Created and deleted files are durable after {@link #syncDirectory()}. */
public interface DriveDirectory {
    void forEachName(Consumer<String> action) throws IOException;

    DriveFile create(String name) throws IOException;

    /**
     * Creates a file of this size whose blocks are reserved but not written. Returns false, and creates no file, if the
     * file system does not support this or has not enough space.
     */
    boolean allocate(String name, long bytes) throws IOException;

    /** Opens a file to read it or change it in place. Only files from create and reopen can grow. */
    DriveFile open(String name) throws IOException;

    /** Also works after the file system has become read-only. */
    DriveFile openReadOnly(String name) throws IOException;

    /** Opens a file to overwrite it from the beginning. */
    DriveFile reopen(String name) throws IOException;

    /** Opens a file for reads that bypass the page cache, if the file system supports this. */
    ReadableFile openUncached(String name) throws IOException;

    /** Asks the kernel to read these bytes into the page cache. Does not wait for them, and may have no effect. */
    void prefetch(String name, long from, long upTo);

    /** Returns whether seeks are so slow that it pays to gather writes and to read ahead. */
    default boolean isRotating() {
        return runBuffers() != RunBuffers.NONE;
    }

    RunBuffers runBuffers();

    /** Opens the store of a drive's index, which is empty if there is none. It need not be on the same disk. */
    IndexStore openIndex(DriveId drive) throws IOException;

    /** Atomic, and durable after {@link #syncDirectory()}. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    void syncDirectory() throws IOException;

    /** Free bytes of the file system, which all its drives share. */
    long usableBytes() throws IOException;

    /** This drive's part of the size of the file system. */
    long totalBytes() throws IOException;

    /** The number of drives on this file system. */
    int driveCount();

    /** The same object for all drives on this file system. */
    SharedFileSystemSpace space();
}
