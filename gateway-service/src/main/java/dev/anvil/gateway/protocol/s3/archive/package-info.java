/** Uploads of tar archives whose files become objects. */
@NullMarked
package dev.anvil.gateway.protocol.s3.archive;

import org.jspecify.annotations.NullMarked;
