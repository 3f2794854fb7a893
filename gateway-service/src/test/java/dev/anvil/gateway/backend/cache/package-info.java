@NullMarked
package dev.anvil.gateway.backend.cache;

import org.jspecify.annotations.NullMarked;
