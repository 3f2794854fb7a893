/**
 * The channel to the metadata service, the reports to it, and the clients that implement ports, such as those for
 * buckets and credentials. For data that is only passed on, a feature calls the generated stub itself (ADR 51).
 */
@NullMarked
package dev.anvil.gateway.peer;

import org.jspecify.annotations.NullMarked;
