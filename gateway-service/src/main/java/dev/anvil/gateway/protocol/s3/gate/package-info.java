/** Checks between authorization and handler, such as the region of a bucket. */
@NullMarked
package dev.anvil.gateway.protocol.s3.gate;

import org.jspecify.annotations.NullMarked;
