@NullMarked
package dev.anvil.gateway.security.admission;

import org.jspecify.annotations.NullMarked;
