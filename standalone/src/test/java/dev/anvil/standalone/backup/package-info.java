@NullMarked
package dev.anvil.standalone.backup;

import org.jspecify.annotations.NullMarked;
