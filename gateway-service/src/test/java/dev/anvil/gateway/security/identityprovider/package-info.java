@NullMarked
package dev.anvil.gateway.security.identityprovider;

import org.jspecify.annotations.NullMarked;
