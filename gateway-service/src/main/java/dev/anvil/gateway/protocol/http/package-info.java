/**
 * HTTP connections and the conversion between HTTP and S3. Only this package uses the servlet API: requests are parsed
 * here once, and responses and errors are written here.
 */
@NullMarked
package dev.anvil.gateway.protocol.http;

import org.jspecify.annotations.NullMarked;
