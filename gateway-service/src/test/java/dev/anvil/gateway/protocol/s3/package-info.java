@NullMarked
package dev.anvil.gateway.protocol.s3;

import org.jspecify.annotations.NullMarked;
