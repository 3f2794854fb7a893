/**
 * Buckets: their globally unique names, owners and settings. A bucket has a row in the global database, which
 * determines the owner of the name, and one in the database of its region, which determines whether objects can be
 * stored; {@link dev.anvil.metadata.bucket.RegionalBucketStore} gives access to the latter. Creation writes the
 * regional row first, deletion marks it first, so that after a crash a repeated call completes the operation.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>No write is accepted before the buckets in the regional database equal those in the global one, also after one
 *       of them was restored (RegionalBucketReconcilerIT, RestoredRegionIT, WriteGuardedDataSourceIT).
 *   <li>A bucket name has one owner. If an object is written while its bucket is deleted, one of the two requests fails
 *       (BucketStoreIT, BucketIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.bucket;

import org.jspecify.annotations.NullMarked;
