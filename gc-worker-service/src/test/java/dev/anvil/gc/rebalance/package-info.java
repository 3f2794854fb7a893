@NullMarked
package dev.anvil.gc.rebalance;

import org.jspecify.annotations.NullMarked;
