/** Checks between authorization and handler, such as the region of a bucket. */
@NullMarked
package dev.anvil.gateway.s3.gate;

import org.jspecify.annotations.NullMarked;
