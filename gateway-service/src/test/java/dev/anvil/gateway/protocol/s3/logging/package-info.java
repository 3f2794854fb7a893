@NullMarked
package dev.anvil.gateway.protocol.s3.logging;

import org.jspecify.annotations.NullMarked;
