@NullMarked
package dev.anvil.gateway.protocol.grpc;

import org.jspecify.annotations.NullMarked;
