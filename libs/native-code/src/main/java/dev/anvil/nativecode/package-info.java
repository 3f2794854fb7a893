/** Loads native libraries from jars, and calls the C library. Depends on the JDK only. */
@NullMarked
package dev.anvil.nativecode;

import org.jspecify.annotations.NullMarked;
