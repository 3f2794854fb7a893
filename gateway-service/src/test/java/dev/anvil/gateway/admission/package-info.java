@NullMarked
package dev.anvil.gateway.admission;

import org.jspecify.annotations.NullMarked;
