@NullMarked
package dev.anvil.gateway.protocol.minio;

import org.jspecify.annotations.NullMarked;
