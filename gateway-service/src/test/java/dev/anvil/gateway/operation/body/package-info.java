@NullMarked
package dev.anvil.gateway.operation.body;

import org.jspecify.annotations.NullMarked;
