package dev.anvil.gateway.security.identityprovider;

import java.util.List;

/**
 * An OpenID Connect provider of an account.
 *
 * @param issuer the URL that tokens contain as {@code iss}
 * @param clientIds the audiences that are accepted; none if empty
 */
public record AccountOidcProvider(String arn, String issuer, List<String> clientIds) {
    public AccountOidcProvider {
        clientIds = List.copyOf(clientIds);
    }
}
