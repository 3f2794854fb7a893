@NullMarked
package dev.anvil.gateway.protocol.s3.object;

import org.jspecify.annotations.NullMarked;
