/** Connections to other systems, and the addresses that callers of the API may choose for them. */
@NullMarked
package dev.anvil.gateway.backend.outbound;

import org.jspecify.annotations.NullMarked;
