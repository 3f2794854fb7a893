/**
 * Lifecycle: deletes versions and uploads that have expired by the rules of their bucket. A bucket that has ever had
 * rules has one task, which scans it page by page and repeats some hours later. Every deletion is conditional on the
 * version that was evaluated, so newer data is never deleted.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A lifecycle deletes only the versions that it evaluated, and neither protected ones nor those that
 *       {@code NewerNoncurrentVersions} keeps (ExpirationHandlerTest, AllInOneIT, VersionLocksIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gc.expire;

import org.jspecify.annotations.NullMarked;
