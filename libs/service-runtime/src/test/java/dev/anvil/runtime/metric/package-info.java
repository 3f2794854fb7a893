@NullMarked
package dev.anvil.runtime.metric;

import org.jspecify.annotations.NullMarked;
