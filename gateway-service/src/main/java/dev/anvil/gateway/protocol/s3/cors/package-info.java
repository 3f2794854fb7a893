/**
 * Cross-origin resource sharing. The rules of a bucket determine the responses to preflight requests, and headers of
 * all other responses. Errors have these headers too, because browsers hide responses without them from the page.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.cors;

import org.jspecify.annotations.NullMarked;
