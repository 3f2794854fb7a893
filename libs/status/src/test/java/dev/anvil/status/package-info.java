@NullMarked
package dev.anvil.status;

import org.jspecify.annotations.NullMarked;
