@NullMarked
package dev.anvil.gateway.security.accesslog;

import org.jspecify.annotations.NullMarked;
