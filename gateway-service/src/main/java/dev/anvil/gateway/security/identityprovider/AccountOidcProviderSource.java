package dev.anvil.gateway.security.identityprovider;

import java.util.Optional;

/** The OpenID Connect providers that accounts have created with the IAM API. */
public interface AccountOidcProviderSource {
    Optional<AccountOidcProvider> find(String arn);
}
