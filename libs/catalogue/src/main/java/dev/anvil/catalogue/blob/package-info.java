/** The states and locations of blobs. */
@NullMarked
package dev.anvil.catalogue.blob;

import org.jspecify.annotations.NullMarked;
