/** The conversion between HTTP and S3: requests are read here once, and responses and errors are written here. */
@NullMarked
package dev.anvil.gateway.protocol.http;

import org.jspecify.annotations.NullMarked;
