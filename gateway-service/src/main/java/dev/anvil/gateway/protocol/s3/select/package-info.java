/** The operation of S3 Select, and the limits of concurrent queries. The library {@code s3-select} executes them. */
@NullMarked
package dev.anvil.gateway.protocol.s3.select;

import org.jspecify.annotations.NullMarked;
