/** What happens to objects, whichever protocol has asked. */
@NullMarked
package dev.anvil.gateway.operation;

import org.jspecify.annotations.NullMarked;
