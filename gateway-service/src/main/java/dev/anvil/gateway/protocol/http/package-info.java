/**
 * The conversion between HTTP and S3: requests are read here once, and responses and errors are written here.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A request has the address of its client, also after the client has left (ForwardedHeadersIT).
 *   <li>With HTTPS, the ports for clients refuse other machines without TLS (HttpsIT, TlsIT).
 *   <li>Renewed certificates are used without a restart, and only when certificate and key match (TlsIT, ClusterTlsIT).
 *   <li>A request is refused before its body is read if possible, also for {@code If-Match} and {@code If-None-Match}
 *       (WireIT, AllInOneIT, ObjectRoundTripTest).
 *   <li>A response takes memory of an account for its size before it is sent, by HTTP and by gRPC (AdmissionIT,
 *       ApiTest, SlowResponseAborterTest, ConventionsTest, HostileClientsIT).
 *   <li>A stopping service reports "not ready" before it closes its ports. Behind a proxy, no request that may be
 *       repeated fails (ShutdownIT, ProxyIT, RollingRestartIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.http;

import org.jspecify.annotations.NullMarked;
