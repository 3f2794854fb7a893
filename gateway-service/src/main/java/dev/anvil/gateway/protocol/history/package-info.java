/**
 * Restores, snapshots and branches: one set of methods, which is served by gRPC and by HTTP.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A restore, an undeletion or a merge brings no grant that the bucket blocks. It brings no content whose
 *       encryption the bucket refuses, unless a caller that may change this setting demands it (HistoryCommandsIT,
 *       HistoryApiTest).
 *   <li>The past, a restore, a merge, the creation of a branch or an archive reaches no key that the caller may not
 *       read, write or delete directly (HistoryApiTest, PointInTimeBucketTest, ArchiveExtractionTest).
 *   <li>The credentials of a branch reach only its objects, and end with it (HistoryApiTest, HistoryApiIT).
 *   <li>A search shows and counts only objects that the caller may list and read. Its tokens hide their keys, and its
 *       pages end whether hidden objects match or not (HistoryApiTest, SearchIT, FindIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.history;

import org.jspecify.annotations.NullMarked;
