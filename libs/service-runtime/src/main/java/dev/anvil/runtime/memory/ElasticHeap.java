package dev.anvil.runtime.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shrinks the heap when the process is idle, and enlarges it when load begins (ADR 27). The serial collector changes
 * the size of its young generation only in a full collection, and an idle process never needs one.
 */
public final class ElasticHeap {
    /** How often {@link #adjust} must be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The process is idle if it has allocated and computed little, and has not grown, in this number of intervals. */
    static final int IDLE_INTERVALS = 15;

    private static final long IDLE_BYTES = 32 << 20;
    private static final long IDLE_GROWTH_BYTES = 4 << 20;
    private static final Duration IDLE_CPU_TIME = Duration.ofSeconds(2);

    /** The young generation is too small if its collections take this long in two intervals in a row. */
    static final long BUSY_MILLIS = 20;

    /** A smaller growth since the last shrinking is not worth a pause. */
    private static final long MIN_GAIN_BYTES = 32 << 20;

    /** The size for an ordinary load. Beyond it, the collector enlarges the heap as needed. */
    private static final long USUAL_BYTES = 512 << 20;

    /** Those of the serial collector and of G1. */
    private static final Set<String> YOUNG_COLLECTORS = Set.of("Copy", "G1 Young Generation");

    private static final int IDLE_FREE_PERCENT = 10;

    /** The default of the JVM. */
    private static final int MIN_BUSY_FREE_PERCENT = 40;

    private static final int MAX_BUSY_FREE_PERCENT = 80;
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final Logger LOG = LoggerFactory.getLogger(ElasticHeap.class);

    private record Sample(long allocatedBytes, long cpuNanos, long footprint) {
        boolean isIdleSince(Sample earlier) {
            return allocatedBytes - earlier.allocatedBytes < IDLE_BYTES
                    && cpuNanos - earlier.cpuNanos < IDLE_CPU_TIME.toNanos()
                    && footprint - earlier.footprint < IDLE_GROWTH_BYTES;
        }
    }

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final Runtime jvm = Runtime.getRuntime();
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final List<BufferPoolMXBean> buffers = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class);
    private final MemoryPoolMXBean oldGeneration = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().endsWith(" Gen"))
            .findFirst()
            .orElseThrow();

    /** The pause grows with the content of the heap, which the segments of many drives can make large. */
    private final long maxCollectedBytes = MachineBudget.ofThisProcess().heapBytes();

    private final long busyOldBytes = usualBytes() / 2;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final GarbageCollectorMXBean young;
    private final Runnable emptyPools;
    private final BooleanSupplier mayPause;

    /** The first interval is never busy, because it would include the collections during the start of the process. */
    private long youngMillis = Long.MAX_VALUE;

    private int busyIntervals;
    private boolean enlarged;
    private long smallestFootprint = JvmMemory.minHeapBytes();

    private ElasticHeap(GarbageCollectorMXBean young, Runnable emptyPools, BooleanSupplier mayPause) {
        this.young = young;
        this.emptyPools = emptyPools;
        this.mayPause = mayPause;
    }

    /**
     * Returns nothing with another collector, or if {@code -Xms} asks for a heap that stays large.
     *
     * @param emptyPools drops the buffers that are kept for later requests
     * @param mayPause whether the process can afford a full collection now
     */
    public static Optional<ElasticHeap> ofThisProcess(Runnable emptyPools, BooleanSupplier mayPause) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector ->
                        YOUNG_COLLECTORS.contains(collector.getName()) && JvmMemory.minHeapBytes() < usualBytes())
                .findFirst()
                .map(young -> new ElasticHeap(young, emptyPools, mayPause));
    }

    public void adjust() {
        long before = youngMillis;
        youngMillis = young.getCollectionTime();
        busyIntervals = youngMillis - before >= BUSY_MILLIS ? busyIntervals + 1 : 0;
        Sample now = new Sample(threads.getTotalThreadAllocatedBytes(), system.getProcessCpuTime(), footprint());
        samples.addLast(now);
        boolean idle = samples.size() > IDLE_INTERVALS && now.isIdleSince(samples.removeFirst());
        // Direct buffers are freed a moment after the collection.
        smallestFootprint = Math.min(smallestFootprint, now.footprint());

        if (idle && now.footprint() > smallestFootprint + MIN_GAIN_BYTES) {
            samples.clear();
            shrink();
        } else if (busyIntervals >= 2 && !enlarged) {
            enlarged = true;
            enlarge();
        }
    }

    private void shrink() {
        if (oldGeneration.getUsage().getUsed() <= maxCollectedBytes && mayPause.getAsBoolean()) {
            emptyPools.run();
            resize(IDLE_FREE_PERCENT, IDLE_FREE_PERCENT);
            smallestFootprint = footprint();
            enlarged = false;
        }
    }

    /** The serial collector gives the young generation half of the size of the old one. */
    private void enlarge() {
        long used = oldGeneration.getUsage().getUsed();
        if (used < busyOldBytes && mayPause.getAsBoolean()) {
            resize(Math.clamp(100 - 100 * used / busyOldBytes, MIN_BUSY_FREE_PERCENT, MAX_BUSY_FREE_PERCENT), 100);
        }
    }

    /** Runs a full collection, after which the free part of the heap is within these limits. */
    private void resize(int minFreePercent, int maxFreePercent) {
        HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = options.getVMOption(MIN_FREE).getValue();
        String max = options.getVMOption(MAX_FREE).getValue();
        long before = jvm.totalMemory();
        setFreeRatios(options, String.valueOf(minFreePercent), String.valueOf(maxFreePercent));
        System.gc();
        setFreeRatios(options, min, max);
        LOG.debug("Resized the heap: from {} to {} MiB", before >> 20, jvm.totalMemory() >> 20);
    }

    /** The JVM refuses a minimum above the maximum at each step. */
    private static void setFreeRatios(HotSpotDiagnosticMXBean options, String min, String max) {
        options.setVMOption(MIN_FREE, "0");
        options.setVMOption(MAX_FREE, max);
        options.setVMOption(MIN_FREE, min);
    }

    private long footprint() {
        return jvm.totalMemory()
                + buffers.stream().mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    public static long usualBytes() {
        return Math.min(JvmMemory.maxHeapBytes(), USUAL_BYTES);
    }
}
