/** Base classes of input streams. */
@NullMarked
package dev.anvil.model.io;

import org.jspecify.annotations.NullMarked;
