@NullMarked
package dev.anvil.backup;

import org.jspecify.annotations.NullMarked;
