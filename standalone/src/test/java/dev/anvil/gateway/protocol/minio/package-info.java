/** Test code that uses the encryption of the gateway. */
@NullMarked
package dev.anvil.gateway.protocol.minio;

import org.jspecify.annotations.NullMarked;
