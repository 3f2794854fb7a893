/** Static websites: the objects of a bucket as pages with index and error documents, and redirects. */
@NullMarked
package dev.anvil.gateway.protocol.s3.website;

import org.jspecify.annotations.NullMarked;
