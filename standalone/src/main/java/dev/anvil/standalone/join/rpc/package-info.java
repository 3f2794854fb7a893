/** Both ends of the call from a new machine to the node that has invited it. */
@NullMarked
package dev.anvil.standalone.join.rpc;

import org.jspecify.annotations.NullMarked;
