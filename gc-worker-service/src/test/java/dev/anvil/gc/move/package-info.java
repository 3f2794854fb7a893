@NullMarked
package dev.anvil.gc.move;

import org.jspecify.annotations.NullMarked;
