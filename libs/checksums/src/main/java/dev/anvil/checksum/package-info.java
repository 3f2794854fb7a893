/**
 * Checksums of S3 that the JDK lacks or computes slowly: CRC-64/NVME, xxHash, and MD5 of several messages at once. Uses
 * native code if the build contains it and the processor supports it, otherwise plain Java; the results are the same.
 * No Spring, no gRPC, no I/O.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A digest that is delayed in order to be computed together with others is computed at once when its upload waits
 *       for it (Md5Test, HttpRequestBodyTest).
 * </ul>
 */
@NullMarked
package dev.anvil.checksum;

import org.jspecify.annotations.NullMarked;
