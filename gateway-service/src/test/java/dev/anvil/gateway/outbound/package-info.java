@NullMarked
package dev.anvil.gateway.outbound;

import org.jspecify.annotations.NullMarked;
