package dev.anvil.erasure;

import dev.anvil.erasure.CodingKernel.Product;
import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/**
 * The matrix product with the JDK's Vector API. The product of a byte and a constant is the sum of two table lookups,
 * one per half byte, and a shuffle instruction does such a lookup for a whole vector, see <a
 * href="https://www.usenix.org/conference/fast13/technical-sessions/presentation/plank_james_simd">Screaming Fast
 * Galois Field Arithmetic</a>.
 *
 * <p>The loops are shaped for C2, which keeps at most eight table vectors in registers without spilling. Hence each
 * loop multiplies four sources for one target, each loop has a method of its own, and the sums of a block stay in the
 * first-level cache while the next four sources are added.
 */
final class VectorLoops {
    /**
     * AVX2 has no instruction that shuffles bytes over 256 bits, so that vectors of 128 bits are twice as fast there.
     * AVX-512 has one.
     */
    private static final VectorSpecies<Byte> SPECIES =
            ByteVector.SPECIES_PREFERRED.vectorBitSize() == 256 ? ByteVector.SPECIES_128 : ByteVector.SPECIES_PREFERRED;

    private static final int LANES = SPECIES.length();
    private static final int BLOCK = 16 * 1024;
    private static final byte LOW_HALF = 15;

    private VectorLoops() {}

    static int bits() {
        return SPECIES.vectorBitSize();
    }

    static Product prepare(Matrix coefficients) {
        return new VectorProduct(coefficients, NibbleProductTables.of(coefficients, LANES));
    }

    private record VectorProduct(Matrix coefficients, byte[] tables) implements Product {
        @Override
        public void apply(UnitBuffer[] sources, UnitBuffer[] targets, int length) {
            int vectorizedLength = SPECIES.loopBound(length);
            for (int start = 0; start < vectorizedLength; start += BLOCK) {
                int count = Math.min(BLOCK, vectorizedLength - start);
                for (int row = 0; row < targets.length; row++) {
                    multiplyBlock(row * sources.length * 2 * LANES, sources, targets[row], start, count);
                }
            }
            coefficients.multiplyBytes(sources, targets, vectorizedLength, length);
        }

        private void multiplyBlock(int table, UnitBuffer[] sources, UnitBuffer target, int start, int count) {
            byte[] sums = target.array();
            int to = target.offset() + start;
            int source;
            if (sources.length >= 4) {
                setFour(tables, table, sources, start, sums, to, count);
                source = 4;
            } else {
                setOne(tables, table, sources[0].array(), sources[0].offset() + start, sums, to, count);
                source = 1;
            }
            for (; source + 4 <= sources.length; source += 4) {
                addFour(tables, table + source * 2 * LANES, sources, source, start, sums, to, count);
            }
            for (; source < sources.length; source++) {
                UnitBuffer unit = sources[source];
                addOne(tables, table + source * 2 * LANES, unit.array(), unit.offset() + start, sums, to, count);
            }
        }
    }

    private static void setOne(byte[] tables, int table, byte[] a, int atA, byte[] sums, int to, int count) {
        ByteVector low = ByteVector.fromArray(SPECIES, tables, table);
        ByteVector high = ByteVector.fromArray(SPECIES, tables, table + LANES);
        for (int i = 0; i < count; i += LANES) {
            product(ByteVector.fromArray(SPECIES, a, atA + i), low, high).intoArray(sums, to + i);
        }
    }

    private static void addOne(byte[] tables, int table, byte[] a, int atA, byte[] sums, int to, int count) {
        ByteVector low = ByteVector.fromArray(SPECIES, tables, table);
        ByteVector high = ByteVector.fromArray(SPECIES, tables, table + LANES);
        for (int i = 0; i < count; i += LANES) {
            product(ByteVector.fromArray(SPECIES, a, atA + i), low, high)
                    .lanewise(VectorOperators.XOR, ByteVector.fromArray(SPECIES, sums, to + i))
                    .intoArray(sums, to + i);
        }
    }

    private static void setFour(
            byte[] tables, int table, UnitBuffer[] sources, int start, byte[] sums, int to, int count) {
        ByteVector lowA = ByteVector.fromArray(SPECIES, tables, table);
        ByteVector highA = ByteVector.fromArray(SPECIES, tables, table + LANES);
        ByteVector lowB = ByteVector.fromArray(SPECIES, tables, table + 2 * LANES);
        ByteVector highB = ByteVector.fromArray(SPECIES, tables, table + 3 * LANES);
        ByteVector lowC = ByteVector.fromArray(SPECIES, tables, table + 4 * LANES);
        ByteVector highC = ByteVector.fromArray(SPECIES, tables, table + 5 * LANES);
        ByteVector lowD = ByteVector.fromArray(SPECIES, tables, table + 6 * LANES);
        ByteVector highD = ByteVector.fromArray(SPECIES, tables, table + 7 * LANES);
        byte[] a = sources[0].array();
        byte[] b = sources[1].array();
        byte[] c = sources[2].array();
        byte[] d = sources[3].array();
        int atA = sources[0].offset() + start;
        int atB = sources[1].offset() + start;
        int atC = sources[2].offset() + start;
        int atD = sources[3].offset() + start;
        for (int i = 0; i < count; i += LANES) {
            product(ByteVector.fromArray(SPECIES, a, atA + i), lowA, highA)
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, b, atB + i), lowB, highB))
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, c, atC + i), lowC, highC))
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, d, atD + i), lowD, highD))
                    .intoArray(sums, to + i);
        }
    }

    private static void addFour(
            byte[] tables, int table, UnitBuffer[] sources, int first, int start, byte[] sums, int to, int count) {
        ByteVector lowA = ByteVector.fromArray(SPECIES, tables, table);
        ByteVector highA = ByteVector.fromArray(SPECIES, tables, table + LANES);
        ByteVector lowB = ByteVector.fromArray(SPECIES, tables, table + 2 * LANES);
        ByteVector highB = ByteVector.fromArray(SPECIES, tables, table + 3 * LANES);
        ByteVector lowC = ByteVector.fromArray(SPECIES, tables, table + 4 * LANES);
        ByteVector highC = ByteVector.fromArray(SPECIES, tables, table + 5 * LANES);
        ByteVector lowD = ByteVector.fromArray(SPECIES, tables, table + 6 * LANES);
        ByteVector highD = ByteVector.fromArray(SPECIES, tables, table + 7 * LANES);
        byte[] a = sources[first].array();
        byte[] b = sources[first + 1].array();
        byte[] c = sources[first + 2].array();
        byte[] d = sources[first + 3].array();
        int atA = sources[first].offset() + start;
        int atB = sources[first + 1].offset() + start;
        int atC = sources[first + 2].offset() + start;
        int atD = sources[first + 3].offset() + start;
        for (int i = 0; i < count; i += LANES) {
            product(ByteVector.fromArray(SPECIES, a, atA + i), lowA, highA)
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, b, atB + i), lowB, highB))
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, c, atC + i), lowC, highC))
                    .lanewise(VectorOperators.XOR, product(ByteVector.fromArray(SPECIES, d, atD + i), lowD, highD))
                    .lanewise(VectorOperators.XOR, ByteVector.fromArray(SPECIES, sums, to + i))
                    .intoArray(sums, to + i);
        }
    }

    private static ByteVector product(ByteVector bytes, ByteVector low, ByteVector high) {
        // Processors have no shift for bytes, so this shifts shorts and masks the bits that came from the neighbouring
        // byte.
        ByteVector upper = bytes.reinterpretAsShorts()
                .lanewise(VectorOperators.LSHR, 4)
                .reinterpretAsBytes()
                .and(LOW_HALF);
        return bytes.and(LOW_HALF).selectFrom(low).lanewise(VectorOperators.XOR, upper.selectFrom(high));
    }
}
