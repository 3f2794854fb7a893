/** The answer to the question which failures the store survives, as services and clients share it. */
@NullMarked
package dev.anvil.model.redundancy;

import org.jspecify.annotations.NullMarked;
