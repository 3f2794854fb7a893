/** Who a caller is, what and how much it may do, and what it has done. */
@NullMarked
package dev.anvil.gateway.security;

import org.jspecify.annotations.NullMarked;
