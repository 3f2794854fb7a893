package dev.anvil.runtime.watchdog;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Ends the process if its heap is so full that it does little else than full garbage collections.
 *
 * <p>The JVM throws an OutOfMemoryError only if an allocation fails. With a heap that is almost full, each collection
 * frees just enough for the next allocations, so that the process neither works nor ends. The serial collector and G1
 * have no limit for that.
 *
 * <p>The thread allocates nothing after its start, because each allocation could wait for a collection.
 */
public final class GarbageCollectionWatchdog {
    /** The exit code of a process that this class has ended. The JVM uses 3 after an OutOfMemoryError. */
    public static final int EXIT_CODE = 4;

    private static final long INTERVAL_MILLIS = 250;

    /** Applies while full collections take little time. The next sample includes the collections of this time. */
    private static final long IDLE_INTERVAL_MILLIS = 1_000;

    /** Those of the serial collector, the parallel collector and G1. The collectors of ZGC and Shenandoah need none. */
    private static final Set<String> FULL_COLLECTORS = Set.of("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation");

    private static final byte[] MESSAGE =
            ("Terminating: the heap is full, and the process only collects garbage (exit code " + EXIT_CODE + ")\n")
                    .getBytes(StandardCharsets.US_ASCII);

    private final GarbageCollectorMXBean[] full;
    private final GarbageCollectorMXBean[] others;
    private final FileOutputStream errors = new FileOutputStream(FileDescriptor.err);

    private GarbageCollectionWatchdog() {
        full = collectors(true);
        others = collectors(false);
    }

    /** Starts the thread of this process. It runs until the process ends. */
    public static void start() {
        GarbageCollectionWatchdog watchdog = new GarbageCollectionWatchdog();
        if (watchdog.full.length > 0) {
            Thread.ofPlatform().daemon().name("gc-watchdog").start(watchdog::run);
        }
    }

    private static GarbageCollectorMXBean[] collectors(boolean full) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> FULL_COLLECTORS.contains(collector.getName()) == full)
                .toArray(GarbageCollectorMXBean[]::new);
    }

    private void run() {
        GcOverheadDetector overhead = new GcOverheadDetector(System.nanoTime(), millis(full), millis(others));
        try {
            do {
                Thread.sleep(overhead.isEmpty() ? IDLE_INTERVAL_MILLIS : INTERVAL_MILLIS);
            } while (!overhead.isExcessive(System.nanoTime(), millis(full), millis(others)));
            errors.write(MESSAGE);
        } catch (InterruptedException _) {
            return;
        } catch (IOException _) {
            // Without a terminal or log, the exit code is the message.
        }
        Runtime.getRuntime().halt(EXIT_CODE);
    }

    private static long millis(GarbageCollectorMXBean[] collectors) {
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            millis += collector.getCollectionTime();
        }
        return millis;
    }
}
