/**
 * The body of a request: decoded from {@code aws-chunked}, counted, and verified against all hashes, checksums and
 * signatures that came with it. A body that was read to its end is verified; one that does not match ends with an
 * {@link dev.anvil.s3.error.S3ErrorException}, never with a normal end of stream.
 */
@NullMarked
package dev.anvil.gateway.operation.body;

import org.jspecify.annotations.NullMarked;
