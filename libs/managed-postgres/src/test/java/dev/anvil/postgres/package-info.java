@NullMarked
package dev.anvil.postgres;

import org.jspecify.annotations.NullMarked;
