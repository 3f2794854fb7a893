@NullMarked
package dev.anvil.gateway.protocol.history;

import org.jspecify.annotations.NullMarked;
