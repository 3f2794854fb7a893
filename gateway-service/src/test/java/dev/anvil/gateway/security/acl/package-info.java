@NullMarked
package dev.anvil.gateway.security.acl;

import org.jspecify.annotations.NullMarked;
