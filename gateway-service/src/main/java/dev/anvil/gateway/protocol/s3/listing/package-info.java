/**
 * Listings of objects and versions. A page is one call to the catalogue; the client holds the starting point of the
 * next one.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.listing;

import org.jspecify.annotations.NullMarked;
