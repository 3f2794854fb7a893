@NullMarked
package dev.anvil.copier;

import org.jspecify.annotations.NullMarked;
