/** Reads the bytes of objects from drives, and sets up the reading and writing of blobs. */
@NullMarked
package dev.anvil.gateway.operation.content;

import org.jspecify.annotations.NullMarked;
