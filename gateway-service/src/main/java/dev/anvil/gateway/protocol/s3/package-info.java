/**
 * The structure of S3: a fixed set of operations, parsed requests, and responses that do not depend on the server.
 * A class serves each family of operations, such as ObjectTagging in {@code s3.object}. An operation without a handler
 * results in 501 NotImplemented.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3;

import org.jspecify.annotations.NullMarked;
