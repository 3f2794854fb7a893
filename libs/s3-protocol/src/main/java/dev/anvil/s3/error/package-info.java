/**
 * Errors of S3: a code with its HTTP status, and additional elements for the client. Any other exception than
 * {@link dev.anvil.s3.error.S3ErrorException} results in InternalError and is logged.
 */
@NullMarked
package dev.anvil.s3.error;

import org.jspecify.annotations.NullMarked;
