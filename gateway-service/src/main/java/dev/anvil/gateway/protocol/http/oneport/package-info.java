/**
 * Serves S3 and gRPC on one port. The native gRPC server accepts connections; if the first four bytes indicate HTTP/2,
 * it handles the connection, otherwise the connection is relayed to Tomcat within the process. gRPC over servlets is
 * two to four times slower and has no flow control for slow readers.
 */
@NullMarked
package dev.anvil.gateway.protocol.http.oneport;

import org.jspecify.annotations.NullMarked;
