/**
 * The server behind the S3 port and the shared port, built from Netty's handlers.
 *
 * <p>The S3 port has a listener of its own. On the shared port, gRPC accepts the connections. From there on, both are
 * treated alike: a {@link dev.anvil.gateway.protocol.http.server.ProtocolDetector} starts TLS and chooses HTTP/1.1 or
 * HTTP/2, and each request becomes an {@link dev.anvil.gateway.protocol.http.server.Exchange} with a virtual thread.
 * The ports differ only in that the shared one also serves gRPC calls and other nodes.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The server accepts no request that Tomcat refuses or reads differently, and sends no byte from a buffer that
 *       its request has taken back (Http1ParserFuzzIT, ExchangeTest).
 *   <li>A TLS handshake on the API port keeps a limited number of bytes, also while it waits for a thread
 *       (HandshakeSizeLimiterTest, TlsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.http.server;

import org.jspecify.annotations.NullMarked;
