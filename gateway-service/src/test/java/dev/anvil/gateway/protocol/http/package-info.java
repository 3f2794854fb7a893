@NullMarked
package dev.anvil.gateway.protocol.http;

import org.jspecify.annotations.NullMarked;
