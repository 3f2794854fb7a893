package dev.anvil.storage.engine;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Counts the seeks and flushes of a disk that works in order of arrival. Only reads fill its page cache. */
final class DiskHead {
    private static final int PAGE = 4096;

    /** About this much passes the head during a seek. */
    private static final int MAX_GAP = 1 << 20;

    private final Map<Object, BitSet> cachedPages = new HashMap<>();
    private Object currentFile = this;
    private long position;
    volatile int seeks;
    volatile int flushes;
    volatile long readBytes;

    /** Empties the cache and the counters, and moves the head away. */
    synchronized void reset() {
        cachedPages.clear();
        moveAway();
        seeks = 0;
        flushes = 0;
        readBytes = 0;
    }

    /** Stands for the request of another client. */
    synchronized void moveAway() {
        currentFile = this;
    }

    synchronized void read(Object file, long from, long upTo) {
        BitSet cached = cachedPages.computeIfAbsent(file, _ -> new BitSet());
        for (int page = cached.nextClearBit((int) (from / PAGE));
                (long) page * PAGE < upTo;
                page = cached.nextClearBit(page)) {
            cached.set(page);
            pass(file, (long) page * PAGE, (page + 1L) * PAGE);
            readBytes += PAGE;
        }
    }

    synchronized void pass(Object file, long from, long upTo) {
        if (!file.equals(currentFile) || from < position - PAGE || from > position + MAX_GAP) {
            seeks++;
        }
        currentFile = file;
        position = upTo;
    }

    synchronized void flush() {
        flushes++;
    }
}
