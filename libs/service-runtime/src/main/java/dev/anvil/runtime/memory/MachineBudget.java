package dev.anvil.runtime.memory;

/**
 * Divides the memory of the machine, of its container or of {@code ANVIL_MEMORY} (ADR 27). The parts are ceilings. The
 * indexes of the drives get the remainder: in the heap for the lists of segments, and outside for filters and the page
 * cache.
 *
 * @param heapBytes the heap for requests, which {@link MemoryBudget} divides further
 * @param directBytes the buffers for requests outside of the heap
 * @param postgresBytes the memory for the buffers and the vacuum of the included PostgreSQL
 */
public record MachineBudget(long heapBytes, long directBytes, long postgresBytes) {
    /** Classes, compiled code, stacks and the processes of PostgreSQL (ADR 27). */
    private static final long FIXED_BYTES = 320 << 20;

    /** A core can neither serve more requests nor collect a larger heap in a short pause. */
    private static final long HEAP_BYTES_PER_CORE = 544 << 20;

    /** A quarter of the heap beyond this size is left to the lists of segments. */
    private static final long SMALL_HEAP_BYTES = 1 << 30;

    public static MachineBudget ofThisProcess() {
        long maxHeap = JvmMemory.maxHeapBytes();
        MachineBudget derived =
                of(JvmMemory.machineBytes(), maxHeap, Runtime.getRuntime().availableProcessors());
        long heap = JvmMemory.isGiven("-Xmx") || JvmMemory.isGiven("-XX:MaxHeapSize=") ? maxHeap : derived.heapBytes;
        long direct = JvmMemory.option("MaxDirectMemorySize");
        return new MachineBudget(heap, direct > 0 ? direct : derived.directBytes, derived.postgresBytes);
    }

    static MachineBudget of(long memoryBytes, long maxHeapBytes, int cores) {
        // A single service in a small container has smaller fixed costs.
        long divisible = memoryBytes - Math.min(FIXED_BYTES, memoryBytes / 3);
        long segments = Math.max(0, maxHeapBytes - SMALL_HEAP_BYTES) / 4;
        // The heap also limits the direct memory, because the JVM allows the same amount of both.
        long usable = Math.min(Math.max(2, cores) * HEAP_BYTES_PER_CORE, maxHeapBytes - segments);
        return new MachineBudget(
                Math.min(usable, divisible * 63 / 100), Math.min(usable, divisible * 22 / 100), divisible * 12 / 100);
    }
}
