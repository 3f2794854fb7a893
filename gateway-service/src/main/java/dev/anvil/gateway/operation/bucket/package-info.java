/** What operations need from their bucket: its current id, and the encryption and retention of new objects. */
@NullMarked
package dev.anvil.gateway.operation.bucket;

import org.jspecify.annotations.NullMarked;
