@NullMarked
package dev.anvil.select;

import org.jspecify.annotations.NullMarked;
