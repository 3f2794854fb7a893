@NullMarked
package dev.anvil.gc.history;

import org.jspecify.annotations.NullMarked;
