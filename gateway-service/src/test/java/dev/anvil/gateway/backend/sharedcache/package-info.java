@NullMarked
package dev.anvil.gateway.backend.sharedcache;

import org.jspecify.annotations.NullMarked;
