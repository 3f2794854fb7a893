@NullMarked
package dev.anvil.gateway.backend.outbound;

import org.jspecify.annotations.NullMarked;
