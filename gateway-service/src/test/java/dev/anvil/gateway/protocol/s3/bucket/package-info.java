@NullMarked
package dev.anvil.gateway.protocol.s3.bucket;

import org.jspecify.annotations.NullMarked;
