@NullMarked
package dev.anvil.gateway.protocol.http.oneport;

import org.jspecify.annotations.NullMarked;
