/** Queries and pages of the listings of objects, versions and uploads. */
@NullMarked
package dev.anvil.catalogue.listing;

import org.jspecify.annotations.NullMarked;
