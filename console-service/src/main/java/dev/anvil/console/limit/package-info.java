/**
 * The connections and the memory that browsers can occupy.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Clients without credentials cannot occupy all connections of S3 or of the console, or all files of the process
 *       (EvictingHttp11ProtocolTest, Http2ConnectionLimiterTest, HostileClientsIT).
 *   <li>Browsers cannot exhaust the memory of the console, with a heap of 128 MiB, or keep others from signing in
 *       (HostileBrowsersIT, RequestMemoryLimiterTest, PreviewTest).
 * </ul>
 */
@NullMarked
package dev.anvil.console.limit;

import org.jspecify.annotations.NullMarked;
