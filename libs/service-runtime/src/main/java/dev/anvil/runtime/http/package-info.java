/**
 * What the HTTP ports of several services share: trusted proxies, malformed requests and inherited sockets.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>{@code X-Forwarded-*} headers are used only from trusted proxies, by all services, also on Kubernetes
 *       (TrustedProxiesTest, ForwardedHeadersIT, ForwardedRequestFilterTest).
 * </ul>
 */
@NullMarked
package dev.anvil.runtime.http;

import org.jspecify.annotations.NullMarked;
