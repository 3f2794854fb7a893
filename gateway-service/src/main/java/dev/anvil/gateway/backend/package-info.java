/** Other services as the gateway sees them: their ports, and caches of their answers. */
@NullMarked
package dev.anvil.gateway.backend;

import org.jspecify.annotations.NullMarked;
