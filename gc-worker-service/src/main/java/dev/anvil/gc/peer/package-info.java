/**
 * The channels to other services, and the clients for objects, blobs and drives. For data that is only passed on, a
 * feature calls the generated stub itself (ADR 51).
 */
@NullMarked
package dev.anvil.gc.peer;

import org.jspecify.annotations.NullMarked;
