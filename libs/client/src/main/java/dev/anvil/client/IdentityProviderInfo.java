package dev.anvil.client;

import java.util.List;

/**
 * An identity provider and whether it can be used.
 *
 * @param roles the roles of groups, as {@code GROUP=ROLE}
 * @param problems what prevents sign-ins; empty if everything works
 */
public record IdentityProviderInfo(
        String name, String url, List<String> clientIds, List<String> roles, List<String> problems) {
    static IdentityProviderInfo of(dev.anvil.admin.v1.IdentityProvider provider) {
        return new IdentityProviderInfo(
                provider.getName(),
                provider.getUrl(),
                provider.getClientIdsList(),
                provider.getRolesList(),
                provider.getProblemsList());
    }
}
