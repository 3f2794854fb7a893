@NullMarked
package dev.anvil.gateway.backend.cluster;

import org.jspecify.annotations.NullMarked;
