/**
 * Authorization. A caller is anonymous or a user of a tenant, and only explicitly allowed actions are permitted.
 * Tenants are isolated: a user can access a bucket of another tenant only if that bucket's policy or access control
 * lists allow it. {@link dev.anvil.gateway.security.auth.Authorizer} combines all rules.
 */
@NullMarked
package dev.anvil.gateway.security.auth;

import org.jspecify.annotations.NullMarked;
