/**
 * Listings of objects and versions. A page is one call to the catalogue; the client holds the starting point of the
 * next one.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A listing reveals only the metadata and tags that the caller could read with a request for the object
 *       (ListingMetadataTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.listing;

import org.jspecify.annotations.NullMarked;
