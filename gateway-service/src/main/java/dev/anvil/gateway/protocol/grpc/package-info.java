/**
 * The public gRPC API: tokens, buckets and objects. It uses the same catalogues, policies and content as S3. Every call
 * except for the one that requests a token carries a token; data is streamed with flow control in both directions.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Every method of the gRPC API requires a token and is limited to the caller's tenant (IsolationTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.grpc;

import org.jspecify.annotations.NullMarked;
