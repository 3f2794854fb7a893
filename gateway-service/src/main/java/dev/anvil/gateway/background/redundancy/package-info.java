/** Which failures the store survives: combines the count of the stored blobs with the copies of the catalogue. */
@NullMarked
package dev.anvil.gateway.background.redundancy;

import org.jspecify.annotations.NullMarked;
