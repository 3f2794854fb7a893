@NullMarked
package dev.anvil.datafolder;

import org.jspecify.annotations.NullMarked;
