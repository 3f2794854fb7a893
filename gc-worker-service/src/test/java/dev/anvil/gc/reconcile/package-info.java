@NullMarked
package dev.anvil.gc.reconcile;

import org.jspecify.annotations.NullMarked;
