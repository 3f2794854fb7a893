@NullMarked
package dev.anvil.gateway.operation.content;

import org.jspecify.annotations.NullMarked;
