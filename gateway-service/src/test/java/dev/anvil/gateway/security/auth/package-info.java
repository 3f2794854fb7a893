@NullMarked
package dev.anvil.gateway.security.auth;

import org.jspecify.annotations.NullMarked;
