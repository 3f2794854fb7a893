package dev.anvil.erasure;

/**
 * The products of each coefficient of a matrix with all values of the low and of the high half of a byte. The product
 * with any byte is the sum of two entries.
 */
final class NibbleProductTables {
    /** The number of values of half a byte. */
    private static final int SIZE = 16;

    private static final int LOW_HALF = SIZE - 1;

    private NibbleProductTables() {}

    /**
     * Returns two tables for each coefficient, row by row: first the products with low halves, then with high ones.
     *
     * @param length the length of a table, a multiple of 16; the products repeat
     */
    static byte[] of(Matrix coefficients, int length) {
        byte[] tables = new byte[coefficients.rows() * coefficients.columns() * 2 * length];
        int position = 0;
        for (int row = 0; row < coefficients.rows(); row++) {
            for (int column = 0; column < coefficients.columns(); column++) {
                int factor = coefficients.get(row, column);
                for (int i = 0; i < length; i++) {
                    tables[position + i] = (byte) GaloisField.multiply(factor, i & LOW_HALF);
                    tables[position + length + i] = (byte) GaloisField.multiply(factor, (i & LOW_HALF) << 4);
                }
                position += 2 * length;
            }
        }
        return tables;
    }
}
