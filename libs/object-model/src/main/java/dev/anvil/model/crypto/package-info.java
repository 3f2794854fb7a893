/** The uses of the JDK's cryptography that several modules share. Every JDK has these algorithms. */
@NullMarked
package dev.anvil.model.crypto;

import org.jspecify.annotations.NullMarked;
