/**
 * Forwards requests for buckets of other regions to a gateway there. The request is authenticated and authorized here
 * first, and again there. The data that the other gateway needs to verify the client's signature, namely the region and
 * the host that it was made for, is sent with a signature that only gateways can create.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A gateway accepts a forwarded request only with a signature for this request, forwards it once, and verifies
 *       the client's signature again (ForwardedRequestSignerTest, ForwardIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.region;

import org.jspecify.annotations.NullMarked;
