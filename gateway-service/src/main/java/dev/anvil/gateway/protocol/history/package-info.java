/** Restores, snapshots and branches: one set of methods, which is served by gRPC and by HTTP. */
@NullMarked
package dev.anvil.gateway.protocol.history;

import org.jspecify.annotations.NullMarked;
