/**
 * Reed-Solomon coding over GF(2^8): computes {@code m} parity units from {@code k} data units, and any missing units
 * from any {@code k} of the {@code k + m}. Pure computation over heap arrays: no I/O (except for unpacking the native
 * library), no Spring, no gRPC.
 *
 * <p>All implementations produce the same bytes, those of ISA-L's {@code gf_gen_cauchy1_matrix} over the polynomial
 * 0x11d. A blob that was written by one implementation is read by another, so the bytes must never change. Arguments
 * are checked before they reach native code.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>All erasure coders produce the same bytes (ErasureCoderTest).
 * </ul>
 */
@NullMarked
package dev.anvil.erasure;

import org.jspecify.annotations.NullMarked;
