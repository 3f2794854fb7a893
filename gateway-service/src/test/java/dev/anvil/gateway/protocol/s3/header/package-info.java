@NullMarked
package dev.anvil.gateway.protocol.s3.header;

import org.jspecify.annotations.NullMarked;
