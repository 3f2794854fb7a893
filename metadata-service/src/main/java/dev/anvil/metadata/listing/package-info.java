/**
 * Listings with <a href="https://use-the-index-luke.com/no-offset">keyset pagination</a>, in the byte order of the
 * keys. The cost of a page depends on its size and not on its position in the bucket, because keys under a common
 * prefix are skipped by an index seek. This happens in SQL functions.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The cost of a listing page depends on the size of the page, and it reads at most 20,000 delete markers
 *       (ListingCostIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.listing;

import org.jspecify.annotations.NullMarked;
