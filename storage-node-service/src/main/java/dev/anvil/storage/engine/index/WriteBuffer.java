package dev.anvil.storage.engine.index;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps changed rows in the heap until they are durable, and merges them into reads. A change therefore never waits for
 * the store, and remains possible on a full disk, where RocksDB refuses writes even to its own buffer. Thread-safe.
 */
public final class WriteBuffer {
    private static final int PAGE = 512;

    private final IndexStore store;
    private final NavigableMap<byte[], byte[]> changed = IndexStore.newRows();

    public WriteBuffer(IndexStore store) {
        this.store = store;
    }

    /** @param mayBeStored is asked if the buffer lacks the row, and saves the lookup in the store if it is false */
    public byte @Nullable [] get(byte[] key, BooleanSupplier mayBeStored) {
        byte[] value;
        synchronized (this) {
            value = changed.get(key);
        }
        if (value == null) {
            return mayBeStored.getAsBoolean() ? store.get(key) : null;
        }
        return value.length == 0 ? null : value;
    }

    /**
     * Visits the rows from {@code from} up to, but not including, {@code upTo}, until the visitor returns false. A row
     * that exists all the time is visited exactly once. The visitor may change rows.
     */
    public void scan(byte[] from, byte[] upTo, BiPredicate<byte[], byte[]> visitor) {
        byte[] next = from;
        while (Arrays.compareUnsigned(next, upTo) < 0) {
            // The buffer is read first, because rows move from there to the store.
            NavigableMap<byte[], byte[]> buffered = firstChanged(next, upTo);
            byte[] end = endOfPage(buffered, upTo);
            NavigableMap<byte[], byte[]> rows = store.scan(next, end, PAGE);
            next = endOfPage(rows, end);
            rows.putAll(buffered.headMap(next));
            for (Map.Entry<byte[], byte[]> row : rows.entrySet()) {
                if (row.getValue().length > 0 && !visitor.test(row.getKey(), row.getValue())) {
                    return;
                }
            }
        }
    }

    private static byte[] endOfPage(NavigableMap<byte[], byte[]> page, byte[] upTo) {
        return page.size() < PAGE ? upTo : Arrays.copyOf(page.lastKey(), page.lastKey().length + 1);
    }

    private synchronized NavigableMap<byte[], byte[]> firstChanged(byte[] from, byte[] upTo) {
        NavigableMap<byte[], byte[]> page = IndexStore.newRows();
        var rows = changed.subMap(from, upTo).entrySet().iterator();
        while (rows.hasNext() && page.size() < PAGE) {
            Map.Entry<byte[], byte[]> row = rows.next();
            page.put(row.getKey(), row.getValue());
        }
        return page;
    }

    /** Changes the rows at one instant. An empty value deletes its row. */
    public synchronized void putAll(List<Map.Entry<byte[], byte[]>> rows) {
        rows.forEach(row -> changed.put(row.getKey(), row.getValue()));
    }

    public synchronized int size() {
        return changed.size();
    }

    public synchronized NavigableMap<byte[], byte[]> snapshot() {
        return new TreeMap<>(changed);
    }

    /** Moves the rows of the latest snapshot to the store. Returns false if the disk is full. */
    public boolean flush(NavigableMap<byte[], byte[]> snapshot) throws IOException {
        if (!snapshot.isEmpty() && !store.write(snapshot)) {
            return false;
        }
        snapshot.forEach(this::removeUnlessChanged);
        return true;
    }

    private synchronized void removeUnlessChanged(byte[] key, byte[] stored) {
        changed.computeIfPresent(key, (_, value) -> Arrays.equals(value, stored) ? null : value);
    }
}
