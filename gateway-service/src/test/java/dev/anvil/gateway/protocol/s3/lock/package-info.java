@NullMarked
package dev.anvil.gateway.protocol.s3.lock;

import org.jspecify.annotations.NullMarked;
