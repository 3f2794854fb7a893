@NullMarked
package dev.anvil.standalone.lifecycle;

import org.jspecify.annotations.NullMarked;
