@NullMarked
package dev.anvil.gateway.protocol.iam;

import org.jspecify.annotations.NullMarked;
