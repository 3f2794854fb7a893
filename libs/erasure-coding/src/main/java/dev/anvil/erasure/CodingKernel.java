package dev.anvil.erasure;

/** An implementation of the matrix product over GF(2^8) that all coding consists of. */
interface CodingKernel {
    /** The name in logs, status and metrics. */
    String name();

    /** Prepares tables for {@code coefficients}: one row per target, one column per source. */
    Product prepare(Matrix coefficients);

    /** Computes targets = coefficients x sources for every byte. Thread-safe. Callers have checked the arguments. */
    interface Product {
        void apply(UnitBuffer[] sources, UnitBuffer[] targets, int length);
    }
}
