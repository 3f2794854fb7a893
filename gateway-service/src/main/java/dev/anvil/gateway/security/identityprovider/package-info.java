/**
 * Sign-in with external identity providers: OpenID Connect and LDAP. The callers have no credentials yet, so only
 * configured providers are contacted, and each step has a limit.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A token of an identity provider is accepted only with a valid signature, issuer, audience and expiry time. Only
 *       providers of the role's account are contacted, and forged tokens cause few requests to them
 *       (WebIdentityVerifierTest, SingleSignOnIT).
 *   <li>Providers that administrators of accounts create cannot make the gateway connect to services of its machine.
 *       Those that do not answer occupy few requests (WebIdentityVerifierTest).
 *   <li>Passwords of a directory are sent only by TLS, and can be guessed only slowly. Names cannot change the search
 *       (LdapDirectoryTest).
 *   <li>Only variables of the gateways and settings that a super administrator has stored make people administrators of
 *       the installation. Limited sessions and those of further roles are none (SignInRoleResolverTest,
 *       RoleSessionIssuerTest, TemporaryCredentialsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.security.identityprovider;

import org.jspecify.annotations.NullMarked;
