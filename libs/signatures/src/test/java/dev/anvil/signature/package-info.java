@NullMarked
package dev.anvil.signature;

import org.jspecify.annotations.NullMarked;
