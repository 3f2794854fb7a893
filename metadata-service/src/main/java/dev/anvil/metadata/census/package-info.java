/**
 * Counts how many failures the stored blobs survive, and requests repairs until none is left
 * (docs/adr/0037-the-census-of-blobs.md).
 */
@NullMarked
package dev.anvil.metadata.census;

import org.jspecify.annotations.NullMarked;
