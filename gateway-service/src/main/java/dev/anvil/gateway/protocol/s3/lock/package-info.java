/** The headers of object lock. The catalogue enforces locks in its transactions. */
@NullMarked
package dev.anvil.gateway.protocol.s3.lock;

import org.jspecify.annotations.NullMarked;
