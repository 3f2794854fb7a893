/** The Spring context that starts the parts of an instance in phases, and stops them in reverse (ADR 1). */
@NullMarked
package dev.anvil.standalone.lifecycle;

import org.jspecify.annotations.NullMarked;
