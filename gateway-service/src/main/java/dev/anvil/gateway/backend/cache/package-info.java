/**
 * Caches the credentials and buckets of the global catalogue, so that most requests only need the regional one. An
 * entry is used for a few seconds, or until the catalogue announces a change. While the global database is not
 * available, entries are used for some minutes, so that the region keeps working.
 *
 * <p>Other packages read the caches through {@code CredentialLookup}, {@code RoleLookup} and {@code
 * BucketLookup}, and report their own changes to {@code InvalidationListeners}.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A change of credentials invalidates the caches, including answers that were already on their way
 *       (RefreshingCacheTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.backend.cache;

import org.jspecify.annotations.NullMarked;
