package dev.anvil.erasure;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reed-Solomon coding as products with the Cauchy matrix, or with the inverse of a part of it. */
final class ReedSolomonCoder implements ErasureCoder {
    /** The same pattern of missing units repeats while a drive is unavailable. 10+4 has 1,470 patterns. */
    private static final int MAX_CACHED_PRODUCTS = 2048;

    private record Pattern(SlotSet sources, SlotSet wanted) {}

    private final CodingKernel kernel;
    private final int dataUnits;
    private final int parityUnits;
    private final Matrix generator;
    private final CodingKernel.Product encoding;
    private final Map<Pattern, CodingKernel.Product> reconstructions = new ConcurrentHashMap<>();

    ReedSolomonCoder(CodingKernel kernel, int dataUnits, int parityUnits) {
        this.kernel = kernel;
        this.dataUnits = dataUnits;
        this.parityUnits = parityUnits;
        this.generator = Matrix.cauchy(dataUnits, parityUnits);
        this.encoding = kernel.prepare(generator.selectRows(
                SlotSet.first(units()).minus(SlotSet.first(dataUnits)).positions()));
    }

    @Override
    public int dataUnits() {
        return dataUnits;
    }

    @Override
    public int parityUnits() {
        return parityUnits;
    }

    @Override
    public void encode(UnitBuffer[] data, UnitBuffer[] parity, int length) {
        StripeBoundsCheck.checkEncode(this, data, parity, length);
        if (length > 0 && parityUnits > 0) {
            encoding.apply(data, parity, length);
        }
    }

    @Override
    public void reconstruct(UnitBuffer[] stripe, SlotSet present, SlotSet wanted, int length) {
        StripeBoundsCheck.checkReconstruct(this, stripe, present, wanted, length);
        if (length == 0 || wanted.isEmpty()) {
            return;
        }
        SlotSet sources = firstOf(present, dataUnits);
        reconstruction(new Pattern(sources, wanted)).apply(select(stripe, sources), select(stripe, wanted), length);
    }

    private CodingKernel.Product reconstruction(Pattern pattern) {
        CodingKernel.Product cached = reconstructions.get(pattern);
        if (cached != null) {
            return cached;
        }
        Matrix fromSources = generator.selectRows(pattern.sources().positions()).inverse();
        CodingKernel.Product prepared = kernel.prepare(
                generator.selectRows(pattern.wanted().positions()).times(fromSources));
        if (reconstructions.size() >= MAX_CACHED_PRODUCTS) {
            reconstructions.clear();
        }
        reconstructions.put(pattern, prepared);
        return prepared;
    }

    private static SlotSet firstOf(SlotSet set, int count) {
        SlotSet first = set;
        for (int surplus = set.size() - count; surplus > 0; surplus--) {
            first = new SlotSet(first.bits() & ~Integer.highestOneBit(first.bits()));
        }
        return first;
    }

    private static UnitBuffer[] select(UnitBuffer[] stripe, SlotSet set) {
        int[] positions = set.positions();
        UnitBuffer[] selected = new UnitBuffer[positions.length];
        for (int i = 0; i < positions.length; i++) {
            selected[i] = stripe[positions[i]];
        }
        return selected;
    }
}
