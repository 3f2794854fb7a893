@NullMarked
package dev.anvil.model.crypto;

import org.jspecify.annotations.NullMarked;
