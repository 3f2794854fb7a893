@NullMarked
package dev.anvil.gateway.operation.encryption;

import org.jspecify.annotations.NullMarked;
