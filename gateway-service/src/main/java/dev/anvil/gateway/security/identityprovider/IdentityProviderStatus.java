package dev.anvil.gateway.security.identityprovider;

import java.util.List;

/**
 * An identity provider and whether it can be used.
 *
 * @param url the URL of the issuer or of the LDAP server
 * @param roles the roles of groups, as {@code GROUP=ROLE}
 * @param problems what prevents people or programs from signing in; empty if everything works
 */
public record IdentityProviderStatus(
        String name, String url, List<String> clientIds, List<String> roles, List<String> problems) {
    public IdentityProviderStatus {
        clientIds = List.copyOf(clientIds);
        roles = List.copyOf(roles);
        problems = List.copyOf(problems);
    }
}
