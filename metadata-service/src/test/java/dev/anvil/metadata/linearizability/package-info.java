/** Runs many clients on a few keys and checks that the history is linearizable. */
@NullMarked
package dev.anvil.metadata.linearizability;

import org.jspecify.annotations.NullMarked;
