/**
 * The connections between the nodes of a cluster, with TLS and on one port.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Nodes in a network accept only connections with a certificate that proves the cluster secret
 *       (InterNodeGrpcServerTest, ShardSocketsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.node;

import org.jspecify.annotations.NullMarked;
