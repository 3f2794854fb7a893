@NullMarked
package dev.anvil.gateway.protocol.sts;

import org.jspecify.annotations.NullMarked;
