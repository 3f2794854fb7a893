package dev.anvil.runtime.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import javax.management.NotificationEmitter;

/**
 * Lets the heap grow beyond its usual size only for live objects, such as those of many requests (ADR 27). The serial
 * collector has no option for this: it fills the whole heap with garbage before its first full collection.
 */
public final class SoftHeapLimit {
    private final MemoryPoolMXBean oldGeneration;
    private final long usualBytes;

    private SoftHeapLimit(MemoryPoolMXBean oldGeneration, long usualBytes) {
        this.oldGeneration = oldGeneration;
        this.usualBytes = usualBytes;
    }

    /** Does nothing if the heap cannot exceed its usual size, or has another collector. */
    public static void start(long usualHeapBytes) {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen") && usualHeapBytes < JvmMemory.maxHeapBytes()) {
                // The old generation has two thirds of a heap, and is collected shortly before it is full.
                new SoftHeapLimit(pool, usualHeapBytes * 3 / 5).checkAfterEachCollection();
            }
        }
    }

    private void checkAfterEachCollection() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((_, _) -> check(), null, null);
            }
        }
    }

    private void check() {
        long liveBytes = oldGeneration.getCollectionUsage().getUsed();
        if (oldGeneration.getUsage().getUsed() > Math.max(usualBytes, liveBytes + liveBytes / 2)) {
            System.gc();
        }
    }
}
