@NullMarked
package dev.anvil.gateway.protocol.region;

import org.jspecify.annotations.NullMarked;
