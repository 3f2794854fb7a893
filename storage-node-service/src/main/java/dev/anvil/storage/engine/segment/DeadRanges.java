package dev.anvil.storage.engine.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Parts of a segment that are no longer needed, but still have their content. Takes eight bytes for each. */
public final class DeadRanges {
    /** The bytes from {@code from} up to, but not including, {@code upTo}. */
    public record Range(long from, long upTo) {}

    private long[] packed = new long[2];
    private int count;

    public void add(long from, long upTo) {
        if (count == packed.length) {
            packed = Arrays.copyOf(packed, count * 2);
        }
        packed[count++] = from << Integer.SIZE | upTo;
    }

    /** Returns the ranges in the order of the file, with adjacent ones joined. */
    public List<Range> merged() {
        Arrays.sort(packed, 0, count);
        List<Range> ranges = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long from = packed[i] >>> Integer.SIZE;
            if (!ranges.isEmpty() && ranges.getLast().upTo() == from) {
                from = ranges.removeLast().from();
            }
            ranges.add(new Range(from, Integer.toUnsignedLong((int) packed[i])));
        }
        return ranges;
    }
}
