@NullMarked
package dev.anvil.metadata.invalidation;

import org.jspecify.annotations.NullMarked;
