@NullMarked
package dev.anvil.gateway.protocol.s3.gate;

import org.jspecify.annotations.NullMarked;
