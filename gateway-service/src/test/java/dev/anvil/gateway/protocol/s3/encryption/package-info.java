@NullMarked
package dev.anvil.gateway.protocol.s3.encryption;

import org.jspecify.annotations.NullMarked;
