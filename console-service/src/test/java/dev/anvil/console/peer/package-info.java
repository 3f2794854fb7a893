@NullMarked
package dev.anvil.console.peer;

import org.jspecify.annotations.NullMarked;
