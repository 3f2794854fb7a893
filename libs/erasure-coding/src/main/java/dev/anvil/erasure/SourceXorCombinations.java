package dev.anvil.erasure;

import java.lang.foreign.MemorySegment;

/** One block of up to four sources: the sums of all subsets of the sources, from which any product can be computed. */
final class SourceXorCombinations {
    /**
     * Small enough that all subsets stay in the first-level cache, large enough that the loop overhead is negligible.
     */
    static final int BYTES = 4096;

    private static final long HIGH_BITS = 0x8080808080808080L;
    /** The value of x^8: the polynomial 0x11d without its highest bit, for each byte of the word. */
    private static final long REDUCTION = 0x1d1d1d1d1d1d1d1dL;

    private final long[][] sums;
    private final long[] product;
    private final long[] previous;

    SourceXorCombinations(int subsets, int length) {
        int words = (Math.min(BYTES, length) + Long.BYTES - 1) / Long.BYTES;
        sums = new long[subsets][words];
        product = new long[words];
        previous = new long[words];
    }

    /**
     * Loads a block of the sources and computes the sums of all their subsets. The sum of the empty subset is always
     * zero.
     */
    void load(UnitBuffer[] sources, int first, int last, int start, int count) {
        int words = (count + Long.BYTES - 1) / Long.BYTES;
        for (int source = first; source < last; source++) {
            UnitBuffer unit = sources[source];
            int single = 1 << source - first;
            MemorySegment bytes = MemorySegment.ofArray(unit.array());
            MemorySegment.copy(bytes, (long) unit.offset() + start, MemorySegment.ofArray(sums[single]), 0, count);
            for (int subset = 1; subset < single; subset++) {
                add(sums[single], sums[subset], sums[single | subset], words);
            }
        }
    }

    /** Writes the product for the target, or adds it to the sum of the previous blocks of sources. */
    void multiply(int[] subsets, UnitBuffer target, int start, int count, boolean accumulate) {
        int words = (count + Long.BYTES - 1) / Long.BYTES;
        MemorySegment bytes = MemorySegment.ofArray(target.array());
        long position = (long) target.offset() + start;
        horner(subsets, words);
        if (accumulate) {
            MemorySegment.copy(bytes, position, MemorySegment.ofArray(previous), 0, count);
            add(product, previous, product, words);
        }
        MemorySegment.copy(MemorySegment.ofArray(product), 0, bytes, position, count);
    }

    private void horner(int[] subsets, int words) {
        firstHornerStep(sums[subsets[7]], sums[subsets[6]], product, words);
        for (int bit = 5; bit > 0; bit -= 2) {
            nextHornerStep(sums[subsets[bit]], sums[subsets[bit - 1]], product, words);
        }
    }

    /** Handles two bits per loop: C2 does not vectorize loops with more, and fewer would need more memory accesses. */
    private static void firstHornerStep(long[] high, long[] low, long[] product, int words) {
        for (int i = 0; i < words; i++) {
            product[i] = timesX(high[i]) ^ low[i];
        }
    }

    private static void nextHornerStep(long[] high, long[] low, long[] product, int words) {
        for (int i = 0; i < words; i++) {
            product[i] = timesX(timesX(product[i]) ^ high[i]) ^ low[i];
        }
    }

    /** Multiplies each of the eight bytes by x: a byte that loses its highest bit is reduced by the polynomial. */
    private static long timesX(long bytes) {
        long high = bytes & HIGH_BITS;
        return (bytes ^ high) << 1 ^ (high - (high >>> 7) & REDUCTION);
    }

    private static void add(long[] a, long[] b, long[] sum, int words) {
        for (int i = 0; i < words; i++) {
            sum[i] = a[i] ^ b[i];
        }
    }
}
