package dev.anvil.erasure;

/**
 * The matrix product in plain Java, which runs on any processor. It processes the eight bytes of a {@code long} at a
 * time and needs no lookup tables.
 *
 * <p>The kernel computes the sums of all subsets of up to four sources. The product for a target then follows by
 * Horner's method over the bits of the coefficients, highest bit first: the current value times {@code x}, plus the sum
 * of the sources whose coefficient has the bit set. All loops run over arrays of {@code long} in the first-level cache,
 * so that C2 vectorizes them.
 */
final class PlainJavaKernel implements CodingKernel {
    private static final int GROUP_SIZE = 4;
    private static final int BITS = 8;

    @Override
    public String name() {
        return "words";
    }

    @Override
    public int warmUpRounds() {
        return 200;
    }

    @Override
    public Product prepare(Matrix coefficients) {
        int groups = (coefficients.columns() + GROUP_SIZE - 1) / GROUP_SIZE;
        int[][][] subsets = new int[groups][coefficients.rows()][BITS];
        for (int row = 0; row < coefficients.rows(); row++) {
            for (int column = 0; column < coefficients.columns(); column++) {
                int[] subsetsByBit = subsets[column / GROUP_SIZE][row];
                int sourceBit = 1 << column % GROUP_SIZE;
                for (int bit = 0; bit < BITS; bit++) {
                    subsetsByBit[bit] |= (coefficients.get(row, column) >> bit & 1) * sourceBit;
                }
            }
        }
        return new WordProduct(subsets);
    }

    /** @param subsets the sources whose coefficient has the bit set, for each group of four sources, target and bit */
    private record WordProduct(int[][][] subsets) implements Product {
        @Override
        public void apply(UnitBuffer[] sources, UnitBuffer[] targets, int length) {
            SourceXorCombinations sums = new SourceXorCombinations(1 << Math.min(GROUP_SIZE, sources.length), length);
            for (int start = 0; start < length; start += SourceXorCombinations.BYTES) {
                int count = Math.min(SourceXorCombinations.BYTES, length - start);
                for (int group = 0; group < subsets.length; group++) {
                    int first = group * GROUP_SIZE;
                    int last = Math.min(sources.length, first + GROUP_SIZE);
                    sums.load(sources, first, last, start, count);
                    for (int row = 0; row < targets.length; row++) {
                        sums.multiply(subsets[group][row], targets[row], start, count, group > 0);
                    }
                }
            }
        }
    }
}
