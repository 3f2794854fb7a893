/**
 * Sign-in with external identity providers: OpenID Connect and LDAP. The callers have no credentials yet, so only
 * configured providers are contacted, and each step has a limit.
 */
@NullMarked
package dev.anvil.gateway.security.identityprovider;

import org.jspecify.annotations.NullMarked;
