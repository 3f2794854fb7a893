@NullMarked
package dev.anvil.metadata.history;

import org.jspecify.annotations.NullMarked;
