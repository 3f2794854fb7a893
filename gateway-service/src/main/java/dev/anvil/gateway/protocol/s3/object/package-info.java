/** Operations on objects: put, get, copy and delete. Data is streamed and never kept in memory as a whole. */
@NullMarked
package dev.anvil.gateway.protocol.s3.object;

import org.jspecify.annotations.NullMarked;
