/**
 * TLS for the ports of clients and between services, with PEM files that operators renew. Renewed files need no
 * restart: existing connections continue, and new ones use the new certificate.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Services use TLS by default, and every connection needs a valid certificate of the cluster's authority
 *       (ClusterTlsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.tls;

import org.jspecify.annotations.NullMarked;
