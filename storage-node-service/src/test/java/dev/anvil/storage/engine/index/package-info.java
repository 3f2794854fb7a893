@NullMarked
package dev.anvil.storage.engine.index;

import org.jspecify.annotations.NullMarked;
