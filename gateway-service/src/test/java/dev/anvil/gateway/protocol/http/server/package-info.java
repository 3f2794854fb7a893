@NullMarked
package dev.anvil.gateway.protocol.http.server;

import org.jspecify.annotations.NullMarked;
