@NullMarked
package dev.anvil.storage.engine.disk;

import org.jspecify.annotations.NullMarked;
