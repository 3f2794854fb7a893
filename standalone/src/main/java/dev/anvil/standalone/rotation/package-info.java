/** The command {@code anvil rotate}, and the steps that it takes on each node. */
@NullMarked
package dev.anvil.standalone.rotation;

import org.jspecify.annotations.NullMarked;
