@NullMarked
package dev.anvil.storage.engine.segment;

import org.jspecify.annotations.NullMarked;
