package dev.anvil.erasure;

import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The matrix product in plain Java, by Horner's rule: for each bit of the coefficients, from the highest, the sum is
 * doubled, and the sources whose coefficient has that bit are added. Doubling needs no table and works on the eight
 * bytes of a {@code long} at once, see <a href="https://www.kernel.org/pub/linux/kernel/people/hpa/raid6.pdf">The
 * mathematics of RAID-6</a>.
 *
 * <p>The C2 compiler vectorizes only short loops that use the same index in all arrays. The units are therefore copied
 * into blocks, which also stay in the processor's cache.
 */
final class JavaKernel implements CodingKernel {
    private static final int BLOCK_WORDS = 512;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /** The polynomial of the field without its highest term, in each byte. */
    private static final long POLYNOMIAL = 0x1d1d1d1d1d1d1d1dL;

    private static final long[] ZEROS = new long[BLOCK_WORDS];

    @Override
    public String name() {
        return "java";
    }

    @Override
    public Product prepare(Matrix coefficients) {
        int[][][] terms = new int[coefficients.rows()][Byte.SIZE][];
        for (int row = 0; row < terms.length; row++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                terms[row][bit] = columnsWithBit(coefficients, row, bit);
            }
        }
        return (sources, targets, length) -> {
            int words = length / Long.BYTES;
            multiplyWords(terms, asWords(sources, length), asWords(targets, length), words);
            coefficients.multiplyBytes(sources, targets, words * Long.BYTES, length);
        };
    }

    private static int[] columnsWithBit(Matrix coefficients, int row, int bit) {
        return IntStream.range(0, coefficients.columns())
                .filter(column -> (coefficients.get(row, column) & (1 << bit)) != 0)
                .toArray();
    }

    private static LongBuffer[] asWords(UnitBuffer[] units, int length) {
        LongBuffer[] words = new LongBuffer[units.length];
        for (int i = 0; i < units.length; i++) {
            words[i] = units[i].bytes()
                    .slice(0, length)
                    .order(ByteOrder.nativeOrder())
                    .asLongBuffer();
        }
        return words;
    }

    /** @param terms for each target and bit, the sources to add */
    private static void multiplyWords(int[][][] terms, LongBuffer[] sources, LongBuffer[] targets, int words) {
        long[] sum = new long[Math.min(BLOCK_WORDS, words)];
        long[][] blocks = new long[sources.length][sum.length];
        for (int start = 0; start < words; start += BLOCK_WORDS) {
            int count = Math.min(BLOCK_WORDS, words - start);
            for (int column = 0; column < sources.length; column++) {
                sources[column].get(blocks[column], 0, count);
            }
            for (int row = 0; row < targets.length; row++) {
                multiplyBlock(terms[row], blocks, sum);
                targets[row].put(sum, 0, count);
            }
        }
    }

    private static void multiplyBlock(int[][] terms, long[][] blocks, long[] sum) {
        Arrays.fill(sum, 0);
        for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
            int[] columns = terms[bit];
            doubleAndAdd(sum, term(blocks, columns, 0), term(blocks, columns, 1));
            for (int i = 2; i < columns.length; i += 3) {
                add(sum, term(blocks, columns, i), term(blocks, columns, i + 1), term(blocks, columns, i + 2));
            }
        }
    }

    private static long[] term(long[][] blocks, int[] columns, int index) {
        return index < columns.length ? blocks[columns[index]] : ZEROS;
    }

    private static void doubleAndAdd(long[] sum, long[] a, long[] b) {
        for (int i = 0; i < sum.length; i++) {
            long high = sum[i] & HIGH_BITS;
            // The subtraction yields 0x7f in each byte that overflows.
            sum[i] = ((sum[i] ^ high) << 1) ^ ((high - (high >>> 7)) & POLYNOMIAL) ^ a[i] ^ b[i];
        }
    }

    private static void add(long[] sum, long[] a, long[] b, long[] c) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] ^= a[i] ^ b[i] ^ c[i];
        }
    }
}
