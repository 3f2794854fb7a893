/**
 * The access log for S3 and gRPC: one line per request in the logger with the name of this package, and the number of
 * transferred bytes.
 */
@NullMarked
package dev.anvil.gateway.security.accesslog;

import org.jspecify.annotations.NullMarked;
