@NullMarked
package dev.anvil.gateway.protocol.s3.cors;

import org.jspecify.annotations.NullMarked;
