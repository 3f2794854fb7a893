package dev.anvil.storage.engine.index;

import java.io.IOException;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Durable rows, sorted by their keys as unsigned bytes. One thread writes at a time, and any number of threads read. A
 * method that cannot give the right answer throws an {@link IndexException}.
 */
public interface IndexStore extends AutoCloseable {
    static NavigableMap<byte[], byte[]> newRows() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    byte @Nullable [] get(byte[] key);

    /** Returns the first rows from {@code from} up to, but not including, {@code upTo}. */
    NavigableMap<byte[], byte[]> scan(byte[] from, byte[] upTo, int limit);

    /**
     * Stores the rows durably, and all or none of them in a crash. An empty value deletes its row.
     *
     * @return false if the disk is full; the store remains readable, and the write may be repeated
     * @throws IOException if the store is intact, but has to be opened again
     */
    boolean write(NavigableMap<byte[], byte[]> rows) throws IOException;

    /** Returns the size on the disk, without using the disk. */
    long bytes();

    /** Lets the store be empty when it is opened again. Has no effect on a closed store. */
    void discard() throws IOException;

    @Override
    void close();
}
